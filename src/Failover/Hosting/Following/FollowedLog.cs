using Failover.Consensus;
using Failover.Diagnostics;
using Failover.Elections;
using Failover.Following;
using Microsoft.Extensions.Logging;

namespace Failover.Hosting.Following;

/// <summary>
/// The replicated log as a member without a vote has it: it follows one of the members that vote, and when that one is gone another, from the
/// entry on that it has got to. It appends nothing, and never coordinates.
/// </summary>
/// <param name="voters">Where the members that vote are; learns of them.</param>
/// <param name="connector">Chooses a voter and connects to it.</param>
/// <param name="stateMachine">What the entries are applied to.</param>
/// <param name="observer">Is told who coordinates.</param>
/// <param name="state">The state that it has already, from which it never goes back; or null.</param>
/// <param name="lease">How long this member's lease is: in that time it finds another to follow.</param>
/// <param name="timeProvider">Measures how long nothing has come.</param>
/// <param name="logger">Says whom this member follows.</param>
internal sealed class FollowedLog(
    VoterBook voters,
    VoterConnector connector,
    IReplicatedStateMachine stateMachine,
    IReplicatedLogObserver observer,
    ClusterState? state,
    TimeSpan lease,
    TimeProvider timeProvider,
    ILogger logger) : IReplicatedLog
{
    private readonly CancellationTokenSource _stopping = new();
    private Task _following = Task.CompletedTask;
    private string? _origin = state?.Origin;
    private long _index = state?.Index ?? 0;
    private string? _coordinator;
    private long _heardAt;

    /// <summary>What came of the last attempt at each address, while nobody is followed; else null.</summary>
    public string? Problem => connector.Problem;

    /// <summary>What the member that is followed says of an outage; or null.</summary>
    public string? Outage { get; private set; }

    /// <inheritdoc />
    public long RaftTerm => 0;

    /// <inheritdoc />
    public Task StartAsync(CancellationToken cancellationToken)
    {
        _heardAt = timeProvider.GetTimestamp();
        _following = Task.Run(FollowAllAsync, CancellationToken.None);
        return Task.CompletedTask;
    }

    /// <inheritdoc />
    public Task<long> ProposeAsync(ReadOnlyMemory<byte> entry, long raftTerm, CancellationToken cancellationToken) =>
        Task.FromException<long>(new NotCoordinatorException("A member without a vote appends nothing."));

    /// <inheritdoc />
    public Task<bool> ConfirmLeadershipAsync(long raftTerm, bool isUrgent, CancellationToken cancellationToken) => Task.FromResult(false);

    /// <inheritdoc />
    public Task ResignAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <inheritdoc />
    public void ReplaceCoordinator(string coordinator, long? raftTerm, int rank)
    {
        // Those that vote notice it themselves.
    }

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await _following;
        _stopping.Dispose();
    }

    private async Task FollowAllAsync()
    {
        while (!_stopping.IsCancellationRequested)
        {
            try
            {
                if (await connector.ConnectAsync(CreateQuery(lease / 8), Rate, _stopping.Token) is { } connection)
                {
                    await using (connection)
                    {
                        await FollowAsync(connection);
                    }
                }
                else
                {
                    GiveUpCoordinator();
                    await Task.Delay(connector.Backoff, timeProvider, _stopping.Token);
                }
            }
            catch (Exception error) when (error is IOException or OperationCanceledException)
            {
                // The connection ended, or this member is stopping. The next search starts at once.
            }
            catch (Exception error)
            {
                // Another release has written what this one cannot read, and would everywhere.
                observer.OnFailed(error);
                return;
            }
        }
    }

    /// <summary>Rates a member by its latest response.</summary>
    /// <exception cref="IOException">It must not be followed.</exception>
    private VoterRating Rate(VoterConnection connection) => connection.News switch
    {
        // New entries are taken even without a coordinator: one of them may make this member a voter, whose vote the others need.
        { IsEmpty: false } => VoterRating.Ready,
        { IsJoined: true } => throw new IOException($"Member '{connection.Channel.Remote.Member}' is not a voter."),
        { Coordinator: not null } news when news.Index >= _index => VoterRating.Ready,
        _ => VoterRating.Waiting,
    };

    /// <summary>Follows a member until another one may be more useful.</summary>
    /// <exception cref="IOException">The connection ended.</exception>
    private async Task FollowAsync(VoterConnection connection)
    {
        Apply(connection.News);
        if (connection.News.IsJoined)
        {
            return;
        }

        voters.Answered(connection.Channel.Remote.Member, connection.Address);
        logger.Follows(connection.Channel.Remote.Member);
        var namesCoordinator = false;
        long? waitingSince = null;
        while (!connection.News.IsJoined)
        {
            // A voter that has just started does not know the coordinator yet, which does not mean that there is none.
            var news = connection.News;
            namesCoordinator |= news.Coordinator is not null;
            if (namesCoordinator)
            {
                NameCoordinator(news.Coordinator);
            }

            // A partitioned voter may never catch up or learn the coordinator, so it gets only a small part of the lease to do so.
            waitingSince = news.Coordinator is null || news.Index < _index ? waitingSince ?? timeProvider.GetTimestamp() : null;
            if (waitingSince is { } since && timeProvider.GetElapsedTime(since) >= lease / 10)
            {
                return;
            }

            await connection.RequestAsync(CreateQuery(waitingSince is null ? lease / 4 : lease / 8), _stopping.Token);
            Apply(connection.News);
        }
    }

    private StateQuery CreateQuery(TimeSpan maxWait) => new(_origin, _index, (int)maxWait.TotalMilliseconds);

    private void Apply(StateNews news)
    {
        _heardAt = timeProvider.GetTimestamp();
        Outage = news.Outage;
        if (!news.IsJoined || !news.IsEmpty)
        {
            voters.Replace(news.Voters);
        }

        if (news.Snapshot is { } snapshot)
        {
            stateMachine.Restore(new LogPosition(news.Index, news.RaftTerm), snapshot);
        }

        foreach (var entry in news.Entries)
        {
            stateMachine.Apply(new LogPosition(entry.Index, entry.RaftTerm), entry.Entry);
        }

        if (!news.IsEmpty)
        {
            (_origin, _index) = (news.Origin, news.Index);
        }
    }

    private void NameCoordinator(string? member)
    {
        if (member != _coordinator)
        {
            _coordinator = member;
            observer.OnCoordinatorChanged(member);
        }
    }

    /// <summary>Who has followed nobody for a whole lease has no business with a coordinator.</summary>
    private void GiveUpCoordinator()
    {
        if (timeProvider.GetElapsedTime(_heardAt) > lease)
        {
            NameCoordinator(null);
        }
    }
}
