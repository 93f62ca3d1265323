using TaskDispatch.Records;

namespace Failover.Chaos.Checks;

/// <summary>Merges client responses and members' observations into one history.</summary>
internal static class ElectionHistory
{
    /// <summary>A promotion among the client responses is a handover.</summary>
    public static IEnumerable<LeadershipOperation> Of(IReadOnlyCollection<LeadershipOperation> answers, IEnumerable<RecordLine> lines)
    {
        var seen = lines.Where(line => line.Kind is RecordKind.LeadershipBegan or RecordKind.LeaderSeen && line.Term > 0)
            .Select(line => (Result: new ElectionModel(line.Term!.Value, line.Kind == RecordKind.LeadershipBegan ? line.Member : line.Leader), line.AtNanoseconds))
            .Where(sight => sight.Result.Leader is not null)
            .GroupBy(sight => sight.Result)
            .Select(sights => (Result: sights.Key, First: sights.Min(sight => sight.AtNanoseconds)))
            .Concat(answers.Where(answer => answer.IsPromotion).Select(answer => (answer.Result, First: answer.ReturnedNanoseconds)))
            .GroupBy(sight => sight.Result);
        foreach (var sights in seen)
        {
            // An acknowledged handover took effect after its invocation. For other promotions, only the end time is known.
            var handOver = answers.FirstOrDefault(answer => answer.IsPromotion && answer.Result == sights.Key);
            yield return new LeadershipOperation(true, sights.Key, handOver?.InvokedNanoseconds ?? 0, sights.Min(sight => sight.First));
        }

        foreach (var answer in answers.Where(answer => !answer.IsPromotion))
        {
            yield return answer;
        }
    }
}
