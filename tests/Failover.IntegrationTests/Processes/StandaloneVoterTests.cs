using Failover.Testing;
using TaskDispatch;
using TaskDispatch.Cluster;
using TaskDispatch.Records;

namespace Failover.IntegrationTests.Processes;

/// <summary>Two machines with the application, and a standalone voter.</summary>
[Collection<MemberProcesses>]
public sealed class StandaloneVoterTests : IAsyncDisposable
{
    private const string Voter = "n3";

    private static readonly TimeSpan HangTimeout = TimeSpan.FromMinutes(5);

    private readonly DispatchCluster _cluster = new(3, "--Failover:LeaseDuration=00:00:20");
    private readonly HttpClient _http = CliProcess.CreateClient();
    private MemberProcess _voter;

    public StandaloneVoterTests() => _voter = Serve();

    [CiFact]
    public async Task Two_applications_and_a_standalone_voter_survive_the_loss_of_any_one()
    {
        Directory.CreateDirectory(_cluster.RecordDirectory);
        _cluster.Start("n1");
        _cluster.Start("n2");
        var first = await LeaderAfterAsync(0);
        await _http.SeesAsync(_cluster, [first.Member], _cluster.Names);

        // The two application members form a majority without the voter.
        await _voter.DisposeAsync();
        Assert.Equal(0, await CliProcess.RunAsync(_cluster, first.Member, "hand-over", TaskDispatchOptions.Election, "--yes"));
        var second = await LeaderAfterAsync(first.Term);
        Assert.NotEqual(first.Member, second.Member);

        // Either of them also forms a majority with the voter.
        _voter = Serve();
        await _http.SeesAsync(_cluster, [second.Member], _cluster.Names);
        _cluster.Member(second.Member).Send(ProcessSignal.Kill);
        await _cluster.EndAsync(second.Member);
        Assert.Equal(first.Member, (await LeaderAfterAsync(second.Term)).Member);
        Assert.Empty(RecordChecker.Check(TaskDispatchOptions.Election, _cluster.Records.Lines).Violations);
    }

    public async ValueTask DisposeAsync()
    {
        _cluster.KeepFiles = TestContext.Current.TestState?.Result == TestResult.Failed;
        await _voter.DisposeAsync();
        await _cluster.DisposeAsync();
        _http.Dispose();
    }

    private MemberProcess Serve() => CliProcess.Serve(_cluster, Voter, "--Failover:LeaseDuration=00:00:20");

    private async Task<RecordLine> LeaderAfterAsync(long? term) =>
        await _cluster.Records.WaitForAsync(line => line.Kind == RecordKind.LeadershipBegan && line.Term > term, 0, HangTimeout)
        ?? throw new TimeoutException($"Nobody led after term {term}.{_cluster.DescribeLastLines()}");
}
