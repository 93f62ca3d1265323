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
            return Create(notice.Id, first.Event, notice.Subject, DescribeElection(first.Election));
        }

        return Create(notice.Id, first.Event, notice.Subject, $"{DescribeSet(notice.Subject)} {DescribeBatch(notice.Stages)}") with
        {
            Count = notice.Stages.Count,
            Elections = [.. notice.Stages.Take(MaxListed).Select(stage => stage.Election.Name)],
        };
    }

    /// <summary>Creates one resolution for notices with the same subject.</summary>
    public Alert CreateResolution(IReadOnlyList<VacancyNotice> ended)
    {
        var first = ended[0];
        var text = first.IsBatch ? DescribeEndInSet(first.Subject) : DescribeEnd(first.Subject);
        return Create($"{first.Id}-over", Alert.LeadsAgain, first.Subject, text) with { Ends = [.. ended.Select(notice => notice.Id)] };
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
        var causes = string.Join("; ", stages.Select(stage => VacancyText.WhileVacant(stage.Election.Cause)).Distinct());
        var names = string.Join(", ", stages.Take(MaxNamed).Select(stage => NameOf(stage.Election)));
        var others = stages.Count > MaxNamed ? $" and {stages.Count - MaxNamed} more" : "";
        return $"{problem} ({causes}): {names}{others}.";
    }

    private string DescribeEnd(string name) => state.Elections.GetValueOrDefault(name) switch
    {
        null => $"Election {name} no longer exists.",
        { Leader: { } leader } election => $"{leader.Member} leads {name} again, in term {election.Term}.",
        _ => $"The reported vacancy of {name} has ended, but another has begun.",
    };

    private string DescribeEndInSet(string name) => _sets.Value.TryGetValue(name, out var set) && set.Led < set.Count
        ? $"{DescribeSet(name)} The vacancies of an earlier notification have ended, but others remain."
        : DescribeSet(name);

    /// <summary>Shows a key with its markup as code points, as <see cref="SafeText"/> shows control characters.</summary>
    private static string NameOf(ElectionState election) =>
        Markup().Replace(ElectionNames.Display(election.Name), match => $"\\u{{{(int)match.Value[0]:x2}}}");

    /// <summary>What a chat service would turn into a mention or a link, or Windows would interpret in a batch file's argument.</summary>
    [GeneratedRegex(@"[<>%&|^]|\](?=.)|(?<![A-Za-z0-9])@|@(?=everyone|here)", RegexOptions.CultureInvariant)]
    private static partial Regex Markup();
}
