using Failover.Driver;
using Failover.Elections;
using Failover.Operations;
using Failover.Sessions;
using Microsoft.Extensions.Logging;

namespace Failover.Tests.Driver;

/// <summary>A member is configured with operator approval, and the cluster promotes automatically.</summary>
public sealed class PolicyReporterTests
{
    private const int PolicyDiffers = 1511;
    private const int ManyPoliciesDiffer = 1513;

    private static readonly Guid Process = Guid.NewGuid();
    private static readonly PromotionPolicy Approved = new() { Name = PromotionPolicy.OperatorApprovedName };

    [Fact]
    public void Twenty_elections_are_named()
    {
        using var logs = new LogRecorder();

        Register(ReporterOf(20, logs), 20);

        Assert.Equal(Enumerable.Repeat(PolicyDiffers, 20), logs.TakeIds());
    }

    [Fact]
    public async Task More_elections_are_counted_in_one_warning_however_many_entries_register_them()
    {
        using var logs = new LogRecorder();
        var reporter = ReporterOf(50, logs);

        var state = Register(reporter, 50);

        for (var line = 0; line < 50; line++)
        {
            Assert.Equal(line < 20 ? LogLevel.Warning : LogLevel.Debug, (await logs.NextAsync(PolicyDiffers)).Level);
        }

        Assert.StartsWith("In 30 more elections", (await logs.NextAsync(ManyPoliciesDiffer)).Message, StringComparison.Ordinal);
        reporter.CompareRegistered(state);
        Assert.Empty(logs.TakeIds());

        // A later change by an operator is reported again.
        reporter.CompareChanged(state, "e7");
        Assert.Equal(LogLevel.Warning, (await logs.NextAsync(PolicyDiffers)).Level);
    }

    [Fact]
    public void Policies_from_before_this_process_registered_are_not_compared()
    {
        using var logs = new LogRecorder();

        ReporterOf(1, logs).CompareChanged(ClusterState.Initial with { Elections = ElectionTable.Empty.With(new ElectionState { Name = "e0" }) }, "e0");

        Assert.Empty(logs.TakeIds());
    }

    [Fact]
    public async Task A_non_voting_member_with_other_settings_is_named()
    {
        using var logs = new LogRecorder();
        var candidates = Ordinal.Empty<Candidate>()
            .Add("n1", new Candidate("n1", 0, Process) { Policy = Approved })
            .Add("old", new Candidate("old", 0, Guid.Empty) { Policy = PromotionPolicy.Automatic });
        var elections = ElectionTable.Empty.With(new ElectionState { Name = "e0", Candidates = candidates });

        ReporterOf(1, logs).CompareRegistered(ClusterState.Initial with { Elections = elections });

        Assert.Contains("Waiting for n1, n2, old", (await logs.NextAsync(PolicyDiffers)).Message, StringComparison.Ordinal);
    }

    private static PolicyReporter ReporterOf(int elections, LogRecorder logs) => new(
        new MemberSettings
        {
            Member = "n1",
            Process = Process,
            Timing = Timing.Default,
            Registrations = [.. Enumerable.Range(0, elections).Select(number => new Registration($"e{number}", 0, Approved))],
        },
        ["n1", "n2"],
        logs);

    /// <summary>One entry for each election.</summary>
    private static ClusterState Register(PolicyReporter reporter, int elections)
    {
        var state = ClusterState.Initial;
        var candidates = Ordinal.Empty<Candidate>().Add("n1", new Candidate("n1", 0, Process) { Policy = Approved });
        for (var number = 0; number < elections; number++)
        {
            state = state with { Elections = state.Elections.With(new ElectionState { Name = $"e{number}", Candidates = candidates }) };
            reporter.CompareRegistered(state);
        }

        return state;
    }
}
