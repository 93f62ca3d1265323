using Failover.Diagnostics;
using Failover.Sessions;
using Failover.Transport;
using Microsoft.Extensions.Logging;

namespace Failover.Driver;

/// <summary>
/// Logs that a member's channel to this coordinator has closed. It is a warning only if the process no longer responds. Otherwise the
/// member has merely reconnected, which is normal around a Raft election.
/// </summary>
/// <param name="port">Probes the member.</param>
/// <param name="delay">Delays the probe, so that the failover after a crash runs first.</param>
/// <param name="timeProvider">Measures the delay.</param>
/// <param name="logger">Receives event 2103.</param>
internal sealed class DisconnectionReporter(IClusterPort port, TimeSpan delay, TimeProvider timeProvider, ILogger logger)
{
    /// <param name="member">The member whose channel closed.</param>
    /// <param name="reason">The channel's close reason.</param>
    /// <param name="session">The session whose process should respond; null if the disconnection was expected.</param>
    public async Task ReportAsync(string member, string reason, SessionState? session)
    {
        var isExpected = session is null || await RespondsAsync(member, session).ConfigureAwait(false);
        logger.MemberDisconnected(Severity.Of(isExpected), member, reason);
    }

    private async Task<bool> RespondsAsync(string member, SessionState session)
    {
        await Task.Delay(delay, timeProvider).ConfigureAwait(false);
        var result = await port.ProbeAsync(member, session.IsJoined ? session.EndPoint : null, CancellationToken.None)
            .ConfigureAwait(false);
        return result.Identity?.Process == session.Process;
    }
}
