using System.Collections.Immutable;
using Failover.Elections;
using Failover.Operations;

namespace Failover.Administration;

/// <summary>Restores earlier leaders from the elections' histories, so that an interrupted command can be planned again. Pure.</summary>
internal static class Rewinding
{
    /// <summary>Returns a vacant or resigning election as it was while its last leader led.</summary>
    public static ElectionState ToLastLeader(ElectionState election) => ToLeader(election, election.History.Length - 1);

    /// <summary>Returns the election as it was at the given time, by the coordinators' wall clocks. It is the same if unchanged.</summary>
    public static ElectionState ToTime(ElectionState election, DateTimeOffset at)
    {
        var count = election.History.TakeWhile(term => !IsAfter(term.At)).Count();
        if (count == election.History.Length)
        {
            var hasEnded = election.IsVacant ? IsAfter(election.Since) : election.HandOver is not null;
            return count > 0 && hasEnded ? ToLastLeader(election) : election;
        }

        var next = election.History[count];
        var wasLed = count > 0 && IsAfter(next.At.AddMilliseconds(-next.VacantMs));
        return wasLed ? ToLeader(election, count - 1) : election with { Leader = null };

        // A mark holds its time in whole milliseconds.
        bool IsAfter(DateTimeOffset time) => time.ToUnixTimeMilliseconds() > at.ToUnixTimeMilliseconds();
    }

    private static ElectionState ToLeader(ElectionState election, int index)
    {
        var term = election.History[index];
        var laterQuarantines = election.Quarantined.Values.Where(quarantine => quarantine.Term >= term.Term);
        return election with
        {
            Leader = term.Leader,
            Term = term.Term,
            History = ImmutableArray.Create<TermRecord>(election.History, 0, index + 1),
            HandOver = null,
            Request = null,
            PassedOver = [],
            Quarantined = election.Quarantined.RemoveRange(laterQuarantines.Select(quarantine => quarantine.Member)),
        };
    }
}
