namespace Failover.Transport;

/// <summary>
/// Distinguishes a member from a process that merely uses its name: the member is the process that responds at the configured address.
/// Thread-safe.
/// </summary>
/// <remarks>
/// Otherwise both would vote under one name, and the storage epoch of one would make the other appear rolled back. A verified process is
/// not probed again.
/// </remarks>
/// <param name="probe">Probes a member's configured address. Throws only on cancellation.</param>
internal sealed class SenderCheck(Func<string, CancellationToken, Task<ProbeResult>> probe)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<string, Guid> _members = [];
    private readonly Dictionary<PeerIdentity, Task<SenderCheckResult>> _probing = [];

    /// <summary>
    /// Checks whether a process is the member that it claims to be. The probe is sent even if the caller does not wait for its result.
    /// </summary>
    public ValueTask<SenderCheckResult> CheckSenderAsync(PeerIdentity sender, bool wait, CancellationToken cancellationToken)
    {
        Task<SenderCheckResult>? probing;
        lock (_lock)
        {
            if (_members.GetValueOrDefault(sender.Member) == sender.Process)
            {
                return new(SenderCheckResult.Verified);
            }

            if (!_probing.TryGetValue(sender, out probing))
            {
                probing = Task.Run(() => ProbeAsync(sender), CancellationToken.None);
                _probing.Add(sender, probing);
            }
        }

        return wait ? new(probing.WaitAsync(cancellationToken)) : new(SenderCheckResult.Unknown);
    }

    private async Task<SenderCheckResult> ProbeAsync(PeerIdentity sender)
    {
        var result = await probe(sender.Member, CancellationToken.None).ConfigureAwait(false);
        lock (_lock)
        {
            _probing.Remove(sender);
            if (result.Identity is not { } member)
            {
                return SenderCheckResult.Unknown;
            }

            _members[sender.Member] = member.Process;
            return member.Process == sender.Process ? SenderCheckResult.Verified : SenderCheckResult.Duplicate;
        }
    }
}
