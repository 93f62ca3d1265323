using System.Collections.Immutable;

namespace Failover.Elections;

/// <summary>Creates maps sorted by ordinal name, so that the order is the same on every machine and in every run.</summary>
internal static class Ordinal
{
    public static ImmutableSortedDictionary<string, T> Empty<T>() => Maps<T>.Empty;

    public static ImmutableSortedDictionary<string, T> Map<T>(IEnumerable<T> items, Func<T, string> name) =>
        items.ToImmutableSortedDictionary(name, item => item, StringComparer.Ordinal);

    private static class Maps<T>
    {
        public static readonly ImmutableSortedDictionary<string, T> Empty =
            ImmutableSortedDictionary.Create<string, T>(StringComparer.Ordinal);
    }
}
