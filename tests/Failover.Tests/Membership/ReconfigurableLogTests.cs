using System.Net;
using System.Runtime.CompilerServices;
using Failover.Configuration;
using Failover.Diagnostics;
using Failover.Elections;
using Failover.Membership;
using Failover.Operations;
using Failover.Raft;
using Failover.Serialization;
using Failover.Storage;
using Failover.Transport;

namespace Failover.Tests.Membership;

/// <summary>A member's log continues across membership changes.</summary>
[Collection<RunsAlone>]
public sealed class ReconfigurableLogTests : IDisposable
{
    private readonly TempDirectory _directory = new();
    private readonly MemberNetwork.Port _port = new MemberNetwork().Join("a");
    private readonly RecordingObserver _observer = new();
    private readonly LogRecorder _logs = new();
    private IReplicatedStateMachine? _fence;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        _port.Dispose();
        _logs.Dispose();
        _directory.Dispose();
    }

    /// <summary>
    /// The next voter set may already have a coordinator while the log in which this member coordinates is about to close
    /// (docs/design/membership.md, rule 3).
    /// </summary>
    [Fact]
    public async Task A_coordinator_confirms_no_renewal_and_decides_nothing_after_its_configuration_has_ended()
    {
        await using var log = Create(out var voters);
        using var closes = new ManualResetEventSlim();
        var hasEnded = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        Failpoints.Reached = step =>
        {
            if (step == Failpoint.ListEnded)
            {
                hasEnded.SetResult();
                closes.Wait(Token);
            }
        };
        try
        {
            log.Open();
            await log.StartAsync(Token);
            var before = await LeadsAfterAsync(0);
            Assert.True(await log.ConfirmLeadershipAsync(before, isUrgent: true, Token));
            await log.ProposeAsync(MoveTo(2), before, Token);
            await hasEnded.Task.WaitAsync(Token);

            Assert.Equal(before, _observer.LeadsIn);
            Assert.False(await log.ConfirmLeadershipAsync(before, isUrgent: true, Token));
            await Assert.ThrowsAsync<NotCoordinatorException>(() => log.ProposeAsync(MoveTo(3), before, Token));

            closes.Set();
            var after = await LeadsAfterAsync(before);
            Assert.True(await log.ConfirmLeadershipAsync(after, isUrgent: true, Token));
            Assert.Equal(2, voters.Value.Generation);
        }
        finally
        {
            closes.Set();
            Failpoints.Reached = null;
        }
    }

    [Fact]
    public async Task A_change_keeps_one_encoded_state_and_releases_it_before_the_next_log_reads_its_own()
    {
        await using var log = Create(out var voters);
        using var closes = new ManualResetEventSlim();
        using var opens = new ManualResetEventSlim();
        Failpoints.Reached = step =>
        {
            if (step == Failpoint.ListEnded)
            {
                closes.Wait(Token);
            }
            else if (step == Failpoint.NextLogOpening)
            {
                opens.Wait(Token);
            }
        };
        try
        {
            log.Open();
            await log.StartAsync(Token);
            var before = await LeadsAfterAsync(0);
            var received = ReceiveFinalSnapshot(before);
            Assert.False(IsCollected(received));
            Assert.False(TriesToFetchState(log));

            closes.Set();
            await Eventually.TrueAsync(() => voters.Value.Generation == 2 && IsCollected(received));

            opens.Set();
            await LeadsAfterAsync(before);
            Assert.True(TriesToFetchState(log));
        }
        finally
        {
            closes.Set();
            opens.Set();
            Failpoints.Reached = null;
        }
    }

    private static bool IsCollected(WeakReference reference)
    {
        GC.Collect();
        return !reference.IsAlive;
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private WeakReference ReceiveFinalSnapshot(long raftTerm)
    {
        var position = new LogPosition(9, raftTerm);
        var sender = new ClusterStateMachine();
        sender.Apply(position, MoveTo(2));
        var bytes = CoreCodec.Encode(sender.State);
        _fence!.Restore(position, bytes);
        return new WeakReference(bytes);
    }

    /// <summary>This log has no <see cref="CatchUp"/>, so an attempt fails at once, and is logged as event 1423.</summary>
    private bool TriesToFetchState(ReconfigurableLog log)
    {
        log.OnNewerVoterSetSeen(new IPEndPoint(IPAddress.Loopback, 0));
        return _logs.TakeIds().Contains(1423);
    }

    private async Task<long> LeadsAfterAsync(long raftTerm)
    {
        await _observer.Changed.UntilAsync(() => _observer.LeadsIn > raftTerm, $"it leads after Raft term {raftTerm}");
        return _observer.LeadsIn!.Value;
    }

    private static byte[] MoveTo(long generation)
    {
        var by = new OperatorNote("ann", "a test", $"to {generation}", "password");
        var next = new VoterList(generation, [new Voter("a", $"127.0.0.1:{generation}")], by);
        return CoreCodec.Encode(new LogEntry("a", DateTimeOffset.UnixEpoch, [new Command.ChangeVoters(["a"], next)]));
    }

    private ReconfigurableLog Create(out CurrentVoters voters)
    {
        var options = new FailoverOptions { ClusterId = "test", Member = "a", Members = { ["a"] = "127.0.0.1:1" }, DataDirectory = _directory.FullName };
        var settings = new ClusterSettings(options, "test");
        voters = new CurrentVoters(settings.InitialVoters);
        return new ReconfigurableLog(
            settings, voters, new ClusterStateMachine(), new HistoryGuard(), _observer, TimeProvider.System,
            _logs.CreateLogger<ReconfigurableLog>())
        {
            CreateVoterLog = (consensus, machine) => new RaftLog(
                consensus, _fence = machine, _observer, _port, (_, _) => Task.CompletedTask, TestEpochs.Create(),
                RaftLogReportAttribute.CreateLogger(consensus.Self), TimeProvider.System),
            CreateNonVoterLog = (_, _) => throw new InvalidOperationException("It votes."),
            CatchUp = null!,
            Recovery = null!,
        };
    }
}
