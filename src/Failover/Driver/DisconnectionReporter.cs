using Failover.Diagnostics;
using Failover.Sessions;
using Failover.Transport;
using Microsoft.Extensions.Logging;

namespace Failover.Driver;

/// <summary>
/// Logs that a member's channel to this coordinator has closed. It is a warning only if the process no longer responds. Otherwise the
/// member has merely reconnected, which is normal around a Raft election. The probe is delayed, so that a failover runs first.
/// </summary>
internal sealed class DisconnectionReporter(IClusterPort port, TimeSpan delay, TimeProvider timeProvider, ILogger logger)
{
    /// <summary>Logs event 2103. The session is null if the disconnection was expected, and nothing is probed then.</summary>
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
