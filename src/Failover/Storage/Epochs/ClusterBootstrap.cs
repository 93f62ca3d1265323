using Failover.Transport;

namespace Failover.Storage;

/// <summary>
/// Decides whether a cluster bootstraps from the history of an earlier single member or from an empty log, and ensures that it never does
/// both (docs/design/membership.md). Not thread-safe: the owner serializes calls.
/// </summary>
/// <remarks>
/// Only one member has that history, and the new members could form a majority without it. A new member therefore accepts no peer until it
/// learns of a history, or until all others have reported that they are new and have the same member list. No member is skipped, however
/// long it is unreachable, because it may have a history or start one with a different list. The list is persisted before it is reported,
/// and the directory cannot be opened with another one. After that, a member accepts only peers that bootstrap the same way until a
/// majority has the history. From then on, Raft protects it.
/// </remarks>
internal sealed class ClusterBootstrap(DataDirectory directory, bool waitsForPeers)
{
    private readonly HashSet<string> _new = [];
    private readonly HashSet<string> _elsewhere = [];
    private bool _isNew = waitsForPeers && directory.Record is { RaftTerm: 0, History: null, Members.Length: > 1 };

    /// <summary>The members that must still report before the cluster bootstraps; empty afterwards.</summary>
    public IReadOnlyList<string> Awaited =>
        _isNew ? [.. directory.Record.Members.Where(member => member != directory.Record.Member && !_new.Contains(member))] : [];

    /// <summary>The bootstrap state that this member reports to its peers.</summary>
    public BootstrapReport Own
    {
        get
        {
            if (directory.Record.History is not { } history)
            {
                return new(_isNew ? BootstrapState.New : BootstrapState.Complete);
            }

            return new(IsShared(history) ? BootstrapState.Complete : BootstrapState.InProgress, history.Id, history.Index);
        }
    }

    /// <summary>
    /// Whether this member may coordinate: it knows whether there is a bootstrap history, and has all of it. An earlier campaign could win
    /// the votes of other new members and elect a coordinator without that history.
    /// </summary>
    public bool MayCampaign =>
        !_isNew && (directory.Record.History is not { } history || directory.Progress.Current.LastIndex >= history.Index);

    /// <summary>The members that bootstrapped without this member's history, once they are enough to prevent its election.</summary>
    public IReadOnlyCollection<string>? BootstrappedWithoutThis =>
        _elsewhere.Count > (directory.Record.Members.Length - 1) / 2 ? _elsewhere : null;

    /// <summary>Records a peer's bootstrap state, and returns whether to accept that peer now.</summary>
    /// <exception cref="IOException">The decision could not be persisted.</exception>
    public bool Accepts(string member, BootstrapReport theirs)
    {
        if (_isNew)
        {
            Receive(member, theirs);
        }

        var own = Own;
        if (own.State == BootstrapState.New)
        {
            return false;
        }

        if (own.History != Guid.Empty && own.History == theirs.History)
        {
            _elsewhere.Remove(member);
            return true;
        }

        if (own.State == BootstrapState.InProgress && theirs.State == BootstrapState.Complete)
        {
            _elsewhere.Add(member);
        }

        return own.State == BootstrapState.Complete && theirs.State != BootstrapState.InProgress;
    }

    private void Receive(string member, BootstrapReport theirs)
    {
        switch (theirs.State)
        {
            case BootstrapState.InProgress:
                directory.UpdateRecord(record => record with { History = new BootstrapHistory(theirs.History, theirs.Index) });
                _isNew = false;
                break;
            case BootstrapState.Complete:
                _isNew = false;
                break;
            case BootstrapState.New:
                _new.Add(member);
                _isNew = Awaited.Count > 0;
                break;
        }
    }

    // Any later entry was committed by a majority of the current voters, which therefore has the whole history.
    private bool IsShared(BootstrapHistory history) => directory.Progress.Current.CommitIndex > history.Index;
}
