using TaskDispatch.Records;

namespace Failover.Chaos.Checks;

/// <summary>Merges client responses and members' observations into one history.</summary>
internal static class ElectionHistory
{
    /// <summary>A promotion among the client responses is a handover.</summary>
    public static IEnumerable<LeadershipOperation> Of(IReadOnlyCollection<LeadershipOperation> responses, IEnumerable<RecordLine> lines)
    {
        var seen = lines.Where(line => line.Kind is RecordKind.LeadershipBegan or RecordKind.LeaderSeen && line.Term > 0)
            .Select(line => (Result: new ElectionModel(line.Term!.Value, line.Kind == RecordKind.LeadershipBegan ? line.Member : line.Leader), line.AtNanoseconds))
            .Where(observation => observation.Result.Leader is not null)
            .GroupBy(observation => observation.Result)
            .Select(observations => (Result: observations.Key, First: observations.Min(observation => observation.AtNanoseconds)))
            .Concat(responses.Where(response => response.IsPromotion)
                .Select(response => (response.Result, First: response.ReturnedNanoseconds)))
            .GroupBy(observation => observation.Result);
        foreach (var observations in seen)
        {
            // An acknowledged handover took effect after its invocation. For other promotions, only the end time is known.
            var handOver = responses.FirstOrDefault(response => response.IsPromotion && response.Result == observations.Key);
            yield return new LeadershipOperation(
                true, observations.Key, handOver?.InvokedNanoseconds ?? 0, observations.Min(observation => observation.First));
        }

        foreach (var response in responses.Where(response => !response.IsPromotion))
        {
            yield return response;
        }
    }
}
