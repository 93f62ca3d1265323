using Failover.Testing;
using TaskDispatch;
using TaskDispatch.Cluster;
using TaskDispatch.Records;

namespace Failover.IntegrationTests.Processes;

/// <summary>Three standalone voters, and non-voting members that join them and lead after an operator's approval.</summary>
[Collection<MemberProcesses>]
public sealed class JoinedMemberTests : IAsyncDisposable
{
    private const string LongLease = "--Failover:LeaseDuration=00:00:20";

    private static readonly TimeSpan HangTimeout = TimeSpan.FromMinutes(5);

    private readonly DispatchCluster _cluster = new(
        3, LongLease, $"--Failover:Elections:{TaskDispatchOptions.Election}:Promotion:Policy=operator-approved");

    private readonly Dictionary<string, MemberProcess> _voters = [];
    private readonly Dictionary<string, MemberProcess> _joined = [];
    private readonly List<ReservedPort> _ports = [];
    private readonly HttpClient _http = CliProcess.CreateClient();

    [LongFact]
    public async Task Non_voting_members_lead_join_leave_and_outlive_the_voters_that_they_follow()
    {
        Directory.CreateDirectory(_cluster.RecordDirectory);
        foreach (var voter in _cluster.Names)
        {
            _voters[voter] = CliProcess.Serve(_cluster, voter, LongLease);
        }

        foreach (var name in new[] { "x1", "x2", "x3" })
        {
            Join(name);
        }

        var leader = await LeaderAfterAsync(null);
        await SeesAsync(["n1", "n2", "n3", "x1", "x2", "x3"]);

        // The voters include the coordinator and the one from which the leader receives the state.
        foreach (var voter in _cluster.Names)
        {
            await EndAsync(_voters, voter, ProcessSignal.Kill);
            _voters[voter] = CliProcess.Serve(_cluster, voter, LongLease);
            await SeesAsync(["n1", "n2", "n3", "x1", "x2", "x3"]);
        }

        _cluster.Records.Read();
        Assert.DoesNotContain(_cluster.Records.Lines, line => line.Kind == RecordKind.LeadershipEnded);

        // A crashed process is replaced under a new name, as with autoscaling.
        await EndAsync(_joined, leader.Member, ProcessSignal.Kill);
        Join("x4");
        await ApproveAsync();
        var next = await LeaderAfterAsync(leader.Term);
        Assert.NotEqual(leader.Member, next.Member);
        await SeesAsync(["n1", "n2", "n3", .. _joined.Keys]);

        await EndAsync(_joined, next.Member, ProcessSignal.Terminate);
        await ApproveAsync();
        var last = await LeaderAfterAsync(next.Term);
        var ended = Assert.Single(_cluster.Records.Lines, line => line.Kind == RecordKind.LeadershipEnded && line.Term == next.Term);
        Assert.True(ended.AtNanoseconds < last.AtNanoseconds);
        await SeesAsync(["n1", "n2", "n3", .. _joined.Keys]);
        Assert.Empty(RecordChecker.Check(TaskDispatchOptions.Election, _cluster.Records.Lines).Violations);
    }

    public async ValueTask DisposeAsync()
    {
        _cluster.KeepFiles |= TestContext.Current.TestState?.Result == TestResult.Failed;
        foreach (var process in _joined.Values.Concat(_voters.Values))
        {
            await process.DisposeAsync();
        }

        await _cluster.DisposeAsync();
        _ports.ForEach(port => port.Dispose());
        _http.Dispose();
    }

    private void Join(string name)
    {
        var port = new ReservedPort();
        _ports.Add(port);
        string[] own = ["--Failover:Members:", "--Failover:DataDirectory="];
        string[] arguments =
        [
            .. _cluster.Arguments("n1").Where(argument => !own.Any(argument.StartsWith)),
            .. _cluster.Names.Select((voter, number) => $"--Failover:Join:{number}={_cluster.Place(voter).ClusterAddress}"),
            $"--TaskDispatch:Member={name}",
            $"--TaskDispatch:Address=http://127.0.0.1:{port.Number}",
            $"--TaskDispatch:LogFile={Path.Combine(_cluster.Directory, $"{name}-.clef")}",
        ];
        _joined[name] = _cluster.Start("n1", $"{name}.out", arguments);
    }

    private static async Task EndAsync(Dictionary<string, MemberProcess> processes, string name, ProcessSignal signal)
    {
        processes[name].Send(signal);
        await processes[name].Exited.WaitAsync(HangTimeout, TestContext.Current.CancellationToken);
        await processes[name].DisposeAsync();
        processes.Remove(name);
    }

    /// <summary>Approves as an operator would, and rereads the evidence if it has changed.</summary>
    private async Task ApproveAsync()
    {
        const int Stale = 4;
        Assert.Equal(0, await CliProcess.RunAsync(_cluster, "n1", "wait", TaskDispatchOptions.Election, "--for", "request"));
        int code;
        do
        {
            code = await CliProcess.RunAsync(_cluster, "n2", "approve", TaskDispatchOptions.Election, "--yes");
        }
        while (code == Stale);

        Assert.Equal(0, code);
    }

    private async Task<RecordLine> LeaderAfterAsync(long? term)
    {
        var began = await _cluster.Records.WaitForAsync(line => line.Kind == RecordKind.LeadershipBegan && !(line.Term <= term), 0, HangTimeout);
        Assert.NotNull(began);
        return began;
    }

    private Task SeesAsync(IEnumerable<string> members) => _http.SeesAsync(_cluster, _cluster.Names, members);
}
