using System.Collections.Concurrent;

namespace Comparison.Columns;

/// <summary>The candidates that were rejected in one cluster, which itself forgets them when the vacancy ends. Thread-safe.</summary>
internal sealed class RejectionLog
{
    private readonly ConcurrentQueue<Rejection> _rejections = new();

    /// <param name="member">The rejected candidate.</param>
    /// <param name="isByClass">Whether a majority of the phones decided, and not the teacher.</param>
    /// <param name="at">The time, in nanoseconds.</param>
    public void Add(string member, bool isByClass, long at) => _rejections.Enqueue(new Rejection(member, isByClass, at));

    /// <summary>Describes who rejected whom during a period in nanoseconds. Returns null if no candidate was rejected.</summary>
    public string? Describe(long from, long until)
    {
        string[] sentences =
        [
            .. _rejections.Where(rejection => rejection.At >= from && rejection.At <= until)
                .GroupBy(rejection => rejection.IsByClass ? "class" : "teacher", rejection => rejection.Member)
                .Select(members => $"The {members.Key} rejected {List([.. members.Distinct()])}."),
        ];
        return sentences.Length == 0 ? null : string.Join(' ', sentences);
    }

    private static string List(string[] members) =>
        members.Length == 1 ? members[0] : $"{string.Join(", ", members[..^1])} and {members[^1]}";

    private sealed record Rejection(string Member, bool IsByClass, long At);
}
