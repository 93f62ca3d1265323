using Failover.Diagnostics;
using Failover.Elections;
using Failover.Transport;
using Microsoft.Extensions.Logging;

namespace Failover.Storage;

/// <summary>
/// Tracks this member's storage epochs and the last known epoch of each peer, both stored in the data directory. Thread-safe.
/// </summary>
/// <remarks>
/// Each member detects its own rollback: peers send the epoch that they have recorded, and the member checks whether its directory ever had
/// it. Peer epochs are saved in the background within <see cref="SaveDelay"/>.
/// </remarks>
internal sealed class EpochRegistry(TimeProvider time, ILogger logger) : IEpochRegistry
{
    private static readonly TimeSpan SaveDelay = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private readonly Lock _saving = new();
    private readonly Dictionary<string, StorageEpoch> _acknowledged = [];
    private readonly Dictionary<string, (long Generation, EpochExchange Epochs)> _receivedBeforeOpen = [];
    private Dictionary<string, StorageEpoch> _recorded = [];
    private DataDirectory? _directory;
    private ClusterBootstrap? _bootstrap;
    private Action<Exception> _fail = _ => { };
    private bool _isOutdated;

    /// <summary>The pending write of <see cref="_recorded"/>; null while nothing has changed.</summary>
    private ITimer? _save;

    /// <summary>Distinguishes members from processes that only use their names; null if there is no port to probe through.</summary>
    public SenderCheck? Senders { get; set; }

    /// <summary>Whether member lists may differ, in which case a new cluster bootstraps only after all members have reported.</summary>
    public bool VoterSetsMayDiffer { get; init; } = true;

    /// <summary>Returns the generation of the voter set that this member uses. It changes before the log of the next set opens.</summary>
    public Func<long> FindGeneration { get; init; } = () => VoterList.First;

    /// <summary>The members that must still report before the cluster bootstraps; empty afterwards.</summary>
    public IReadOnlyList<string> Awaited
    {
        get
        {
            lock (_lock)
            {
                return _directory is null ? [] : _bootstrap!.Awaited;
            }
        }
    }

    /// <summary>Whether this member may coordinate; see <see cref="ClusterBootstrap.MayCampaign"/>.</summary>
    public bool MayCampaign
    {
        get
        {
            lock (_lock)
            {
                return _directory is null || _bootstrap!.MayCampaign;
            }
        }
    }

    /// <summary>Whether this member has failed because a peer knows a data directory that it no longer has.</summary>
    public bool IsOutdated
    {
        get
        {
            lock (_lock)
            {
                return _isOutdated;
            }
        }
    }

    /// <inheritdoc />
    public ValueTask<SenderCheckResult> CheckSenderAsync(PeerIdentity sender, bool wait, CancellationToken cancellationToken) =>
        Senders?.CheckSenderAsync(sender, wait, cancellationToken) ?? new(SenderCheckResult.Verified);

    /// <inheritdoc />
    public EpochExchange For(string member)
    {
        lock (_lock)
        {
            return _directory is null
                ? default
                : new EpochExchange(
                    _directory.Record.Epochs[^1], _recorded.GetValueOrDefault(member), _acknowledged.GetValueOrDefault(member))
                {
                    Bootstrap = _bootstrap!.Own,
                };
        }
    }

    /// <inheritdoc />
    public EpochVerdict Receive(string member, EpochExchange epochs)
    {
        lock (_lock)
        {
            if (_directory is null)
            {
                // Checked when the directory opens, before the first vote, provided that it is the directory of the same voter set.
                if (epochs.Receiver != default)
                {
                    _receivedBeforeOpen[member] = (FindGeneration(), epochs);
                }

                return EpochVerdict.Accepted;
            }

            if (member == _directory.Record.Member)
            {
                return EpochVerdict.Accepted;
            }

            RecordPeer(member, epochs);
            if (!_isOutdated)
            {
                CheckRollback(_directory, member, epochs.Receiver);
                _acknowledged[member] = _isOutdated ? default : epochs.Receiver;
            }

            if (_isOutdated)
            {
                return EpochVerdict.Outdated;
            }

            return Accepts(_directory, member, epochs.Bootstrap) ? EpochVerdict.Accepted : EpochVerdict.Undecided;
        }
    }

    /// <inheritdoc />
    public ValueTask<EpochVerdict> ReceiveAsync(string member, EpochExchange epochs)
    {
        lock (_lock)
        {
            var directory = _directory;
            var mayWrite = directory is not null
                && (directory.IsRejoining
                    || !directory.Record.HasHad(epochs.Receiver)
                    || (directory.Record.History is null && epochs.Bootstrap.State == BootstrapState.InProgress));
            return !mayWrite ? new(Receive(member, epochs)) : new(DiskThreads.RunAsync(() =>
            {
                // After a membership change, the epochs would refer to the previous directory.
                using var scope = _lock.EnterScope();
                return _directory == directory ? Receive(member, epochs) : EpochVerdict.Undecided;
            }));
        }
    }

    /// <summary>
    /// Fails a member that bootstrapped alone although the peer's cluster lists it as a voter, as if the peer had detected the rollback.
    /// Does nothing if the directory is closed, or has gained other voters in the meantime. Writes to the disk.
    /// </summary>
    public void FailAsSecondCluster(string member)
    {
        lock (_lock)
        {
            if (_isOutdated || _directory is not { Record.Members: [_] } directory)
            {
                return;
            }

            _isOutdated = true;
            try
            {
                // With this file, the next start would ignore the finding.
                directory.EndRejoining();
                MarkOutdated(directory, member);
            }
            catch (Exception error) when (error is IOException or UnauthorizedAccessException)
            {
                _fail(error);
            }
        }
    }

    /// <summary>Returns the peers that are not known to have recorded this member's newest storage epoch.</summary>
    public IReadOnlyList<string> FindUnacknowledged(IEnumerable<string> members)
    {
        lock (_lock)
        {
            return _directory is { Record: var record } && !_isOutdated
                ? [.. members.Where(member => member != record.Member && _acknowledged.GetValueOrDefault(member) != record.Epochs[^1])]
                : [];
        }
    }

    /// <summary>Loads the recorded epochs, and checks the directory against those that peers have sent in the meantime.</summary>
    /// <param name="directory">This member's data directory. Call <see cref="Close"/> before disposing of it.</param>
    /// <param name="fail">Called once if the directory was rolled back, possibly before this method returns.</param>
    public void Open(DataDirectory directory, Action<Exception> fail)
    {
        lock (_lock)
        {
            _recorded = Read(directory.PeersPath);
            _fail = fail;
            _directory = directory;
            _bootstrap = new ClusterBootstrap(directory, waitsForPeers: Senders is not null && VoterSetsMayDiffer);
            foreach (var (member, received) in _receivedBeforeOpen.Where(pair => pair.Value.Generation == FindGeneration()))
            {
                Receive(member, received.Epochs);
            }

            _receivedBeforeOpen.Clear();
        }
    }

    /// <summary>
    /// Discards the epochs that were received for an ended voter set. Generations start over in another history, so they could otherwise be
    /// checked against a new directory of the same generation.
    /// </summary>
    public void DiscardReceived()
    {
        lock (_lock)
        {
            _receivedBeforeOpen.Clear();
        }
    }

    /// <summary>Saves pending changes and releases the directory.</summary>
    public void Close()
    {
        lock (_saving)
        {
            Save();
            lock (_lock)
            {
                _save?.Dispose();
                (_save, _directory) = (null, null);
            }
        }
    }

    private Dictionary<string, StorageEpoch> Read(string path)
    {
        if (!File.Exists(path))
        {
            return [];
        }

        var recorded = CheckedFile.Read(path, ConsensusJson.Default.DictionaryStringStorageEpoch);
        if (recorded is null)
        {
            // Not fatal: the file only protects the peers, and other members record their epochs as well.
            logger.PeersForgotten(path);
        }

        return recorded ?? [];
    }

    // A recorded epoch is replaced only by a member that has acknowledged it.
    private void RecordPeer(string member, EpochExchange epochs)
    {
        var recorded = _recorded.GetValueOrDefault(member);
        if (epochs.Acknowledged != recorded || epochs.Sender.Number <= recorded.Number)
        {
            return;
        }

        _recorded[member] = epochs.Sender;
        _save ??= time.CreateTimer(_ => DiskThreads.RunAsync(SaveWhenDue), null, SaveDelay, Timeout.InfiniteTimeSpan);
    }

    private bool Accepts(DataDirectory directory, string member, BootstrapReport bootstrap)
    {
        try
        {
            var history = directory.Record.History;
            var accepts = _bootstrap!.Accepts(member, bootstrap);
            if (directory.Record.History is { } adopted && adopted != history)
            {
                logger.HistoryTaken(member, adopted.Index);
            }

            if (_bootstrap.BootstrappedWithoutThis is { } others)
            {
                _fail(directory.BootstrappedElsewhere(others));
            }

            return accepts;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            _fail(error);
            return false;
        }
    }

    private void CheckRollback(DataDirectory directory, string member, StorageEpoch epoch)
    {
        try
        {
            var isKnown = directory.Record.HasHad(epoch);
            if (directory.IsRejoining)
            {
                Rejoin(directory, isKnown ? null : epoch);
            }
            else if (!isKnown)
            {
                _isOutdated = true;
                MarkOutdated(directory, member);
            }
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            _isOutdated = true;
            _fail(error);
        }
    }

    private void MarkOutdated(DataDirectory directory, string member)
    {
        _fail(directory.Outdated(member));

        // Persist the finding, so that later starts also fail, even before a peer is reachable.
        directory.UpdateRecord(record => record with { OutdatedBy = member });
    }

    private static void Rejoin(DataDirectory directory, StorageEpoch? beyond)
    {
        if (beyond is { } epoch)
        {
            directory.UpdateRecord(record => record.AfterRollback(epoch));
        }
        else if (directory.Record.OutdatedBy is not null)
        {
            directory.UpdateRecord(record => record with { OutdatedBy = null });
        }

        directory.EndRejoining();
    }

    private void SaveWhenDue()
    {
        lock (_saving)
        {
            Save();
        }
    }

    private void Save()
    {
        string path;
        Dictionary<string, StorageEpoch> recorded;
        lock (_lock)
        {
            if (_directory is null || _save is null)
            {
                return;
            }

            _save.Dispose();
            _save = null;
            (path, recorded) = (_directory.PeersPath, new Dictionary<string, StorageEpoch>(_recorded));
        }

        try
        {
            CheckedFile.Write(path, recorded, ConsensusJson.Default.DictionaryStringStorageEpoch);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The write is retried with the next epoch.
            logger.PeersNotWritten(path, error);
        }
    }
}
