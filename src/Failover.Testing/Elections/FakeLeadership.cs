namespace Failover.Testing;

/// <summary>A leadership that a test controls.</summary>
#pragma warning disable CA1001 // A token source without a timer does not need to be disposed.
internal sealed class FakeLeadership(ILeaderElection election, long term, ElectionKey? key, TaskCompletionSource progress) : Leadership
#pragma warning restore CA1001
{
    private readonly CancellationTokenSource _ended = new();
    private volatile bool _isHeld = true;

    public override string Election => election.Name;

    public override ElectionKey? Key => key;

    public override long Term => term;

    public override bool IsHeld => _isHeld;

    public override TimeSpan Remaining => _isHeld ? TimeSpan.FromSeconds(1) : TimeSpan.Zero;

    public override CancellationToken Token => _ended.Token;

    public override ILeaderElection GetLeaderElection() => election;

    public override void ReportProgress()
    {
        if (_isHeld)
        {
            progress.TrySetResult();
        }
    }

    /// <summary>Expires the leadership without cancelling its token, as happens in a paused process.</summary>
    public void Expire() => _isHeld = false;

    public void End()
    {
        _isHeld = false;
        _ended.Cancel();
    }
}
