using System.Text.RegularExpressions;
using Failover.Configuration;
using Failover.Elections;
using Failover.Operations;
using Failover.Shared;

namespace Failover.Administration;

/// <summary>Writes the alerts and resolutions of one evaluation of <see cref="VacancyAlertWatch"/>.</summary>
internal sealed partial class VacancyAlertWriter(ClusterStatus status, ClusterState state, TimeSpan delay)
{
    /// <summary>The maximum length of <see cref="Alert.Elections"/>, which keeps the body at about 10 KB.</summary>
    private const int MaxListed = 100;

    private const int MaxNamed = 5;

    /// <summary>Built on first use, because it maps every election, and most evaluations send nothing.</summary>
    private readonly Lazy<Dictionary<string, PartitionSetStatus>> _sets =
        new(() => ElectionSets.SummarizeAll(status.Elections).ToDictionary(set => set.Name));

    public Alert CreateAlert(VacancyNotice notice)
    {
        var first = notice.Stages[0];
        if (!notice.IsBatch)
        {
            return Create(notice.Id, first.Event, notice.Subject, DescribeElection(first.Election) + Advise(notice.Stages));
        }

        var text = $"{DescribeSet(notice.Subject)} {DescribeBatch(notice.Stages)}{Advise(notice.Stages)}";
        return Create(notice.Id, first.Event, notice.Subject, text) with
        {
            Count = notice.Stages.Count,
            Elections = [.. notice.Stages.Take(MaxListed).Select(stage => stage.Election.Name)],
        };
    }

    /// <summary>Creates one resolution for notices with the same subject.</summary>
    public Alert CreateResolution(IReadOnlyList<VacancyNotice> ended)
    {
        var first = ended[0];
        var id = $"{first.Id}-over";
        string[] ends = [.. ended.Select(notice => notice.Id)];
        if (!first.IsBatch)
        {
            return Create(id, Alert.LeadsAgain, first.Subject, DescribeEnd(first.Subject)) with { Ends = ends };
        }

        string[] elections = [.. ended.SelectMany(notice => notice.Elections).Distinct().Order(StringComparer.Ordinal)];
        return Create(id, Alert.LeadsAgain, first.Subject, DescribeEndInSet(first.Subject, elections)) with
        {
            Count = elections.Length,
            Elections = [.. elections.Take(MaxListed)],
            Ends = ends,
        };
    }

    private Alert Create(string id, string alertEvent, string subject, string text) =>
        new(id, alertEvent, status.ClusterId, subject, status.Member, text);

    private string DescribeElection(ElectionState election)
    {
        var cause = VacancyText.WhileVacant(election.Cause);
        if (election.Request is not { } request)
        {
            var duration = VacancyTime.TotalMs(election.Cause, delay.TotalMilliseconds, election.DetectionMs) is { } total
                ? ConfigurationProblems.Show(TimeSpan.FromMilliseconds(total))
                : $"at least {ConfigurationProblems.Show(delay)}";
            return $"{election.Name} has had no leader for {duration} ({cause}).";
        }

        var candidate = request.Candidate is { } proposed ? $"{proposed.Member} is proposed" : "no candidate is eligible";
        return request.IsEscalated
            ? $"{election.Name} has no leader ({cause}), and promotion request {request.Number} is still undecided: {candidate}."
            : $"{election.Name} has no leader ({cause}). Promotion request {request.Number} is awaiting approval: {candidate}.";
    }

    private string DescribeSet(string name) =>
        _sets.Value.TryGetValue(name, out var set) ? $"{name}: {set.Describe()}." : $"{name} has no elections any longer.";

    private string DescribeBatch(List<VacancyStage> stages)
    {
        var count = CountText.Of(stages.Count, NameSyntax.GroupOf(stages[0].Election.Name) is null ? "partition" : "election");
        var problem = stages[0].Event switch
        {
            Alert.RequestOpened => $"Promotion is awaiting approval for {count}",
            Alert.RequestEscalated => $"Promotion is still undecided for {count}",
            _ => $"No leader for at least {ConfigurationProblems.Show(delay)} in {count}",
        };
        var causes = string.Join("; ", stages.Select(stage => DescribeCause(stage.Election)).Distinct());
        return $"{problem} ({causes}): {List([.. stages.Select(stage => stage.Election.Name)])}.";
    }

    private string DescribeCause(ElectionState election) => VacancyReport.AwaitsKeySource(state, election, status.KeySourceProblems)
        ? "the key source is failing"
        : VacancyText.WhileVacant(election.Cause);

    /// <summary>Refers to the error of a failed service without quoting it, because its message may contain a secret.</summary>
    private static string Advise(List<VacancyStage> stages)
    {
        if (stages.Find(stage => VacancyReport.HasServiceFailedRepeatedly(stage.Election)) is { } repeated)
        {
            return $" The service keeps failing, so fix its error first: failover explain {repeated.Election.Name}";
        }

        return stages.Find(stage => stage.Election.Cause == VacancyCause.ServiceFailed) is { } failed
            ? $" To see the error, run: failover explain {failed.Election.Name}"
            : "";
    }

    private string DescribeEnd(string name) => state.Elections.GetValueOrDefault(name) switch
    {
        null => $"Election {name} no longer exists.",
        { Leader: { } leader } election => $"{leader.Member} leads {name} again, in term {election.Term}.",
        _ => $"The reported vacancy of {name} has ended, but another has begun.",
    };

    private string DescribeEndInSet(string name, string[] elections)
    {
        var outcomes = elections.GroupBy(DescribeOutcome).Select(alike => $" {alike.Key}: {List([.. alike])}.");
        var others = _sets.Value.TryGetValue(name, out var set) && set.Led < set.Count
            ? " The vacancies of an earlier notification have ended, but others remain."
            : "";
        return $"{DescribeSet(name)}{string.Concat(outcomes)}{others}";
    }

    private string DescribeOutcome(string election) => state.Elections.GetValueOrDefault(election) switch
    {
        null => "Removed",
        { IsVacant: false } => "Led again",
        _ => "Led briefly, and vacant again",
    };

    private static string List(string[] elections) =>
        string.Join(", ", elections.Take(MaxNamed).Select(NameOf))
        + (elections.Length > MaxNamed ? $" and {elections.Length - MaxNamed} more" : "");

    /// <summary>Shows a key with its markup as code points, as <see cref="SafeText"/> shows control characters.</summary>
    private static string NameOf(string election) =>
        Markup().Replace(ElectionNames.Display(election), match => $"\\u{{{(int)match.Value[0]:x2}}}");

    /// <summary>What a chat service would turn into a mention or a link, or Windows would interpret in a batch file's argument.</summary>
    [GeneratedRegex(@"[<>%&|^]|\](?=.)|(?<![A-Za-z0-9])@|@(?=everyone|here)", RegexOptions.CultureInvariant)]
    private static partial Regex Markup();
}
