using Failover.Chaos.Checks;
using TaskDispatch;
using TaskDispatch.Records;

namespace Failover.Chaos.Rounds;

/// <summary>Describes the effect of one fault on the leadership, according to the members' records.</summary>
internal static class FaultOutcome
{
    public static string Describe(Injection injection, IEnumerable<RecordLine> records)
    {
        if (injection.IsMissed)
        {
            return "not reached";
        }

        var effect = Describe(injection.Window, records);
        return injection.Remark is { } remark ? $"{effect}; {remark}" : effect;
    }

    public static string Describe(FaultWindow fault, IEnumerable<RecordLine> records)
    {
        var history = new HistoryCheck(RecordChecker.Check(TaskDispatchOptions.Election, records), [fault]);
        var vacancies = history.Vacancies.FindAll(vacancy => vacancy.Fault is not null);
        if (vacancies is not [var first, ..])
        {
            return "no new leader";
        }

        var text = $"{first.Successor} leads in term {first.ToTerm}, after {first.Milliseconds:F0} ms without a leader";
        return vacancies is [_, .., var last] ? $"{text}; finally {last.Successor} in term {last.ToTerm}" : text;
    }
}
