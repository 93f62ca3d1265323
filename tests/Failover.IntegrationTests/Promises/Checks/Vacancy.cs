namespace Failover.IntegrationTests.Promises.Checks;

/// <summary>A period without a leader, or the part of one in which a promotion request was open.</summary>
/// <param name="Election">The election, or null for all elections while no member has a session.</param>
/// <param name="Began">When the vacancy or the request began.</param>
/// <param name="Request">The number of the request, or 0 for the whole vacancy.</param>
internal sealed record Vacancy(string? Election, DateTimeOffset Began, long Request = 0)
{
    /// <summary>The longest time for which one sender could observe it. Stalls of the test's process do not count.</summary>
    public TimeSpan Observed { get; init; }

    public DateTimeOffset LastSeen { get; init; }

    public bool IsOpen { get; init; }
}
