namespace Failover.IntegrationTests.Randomized;

internal static class RandomExtensions
{
    public static T Pick<T>(this Random random, IReadOnlyList<T> choices) => choices[random.Next(choices.Count)];

    public static TimeSpan Milliseconds(this Random random, int min, int max) => TimeSpan.FromMilliseconds(random.Next(min, max));
}
