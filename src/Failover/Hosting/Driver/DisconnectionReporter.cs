using Failover.Diagnostics;
using Failover.Sessions;
using Failover.Transport;
using Microsoft.Extensions.Logging;

namespace Failover.Hosting.Driver;

/// <summary>
/// Logs that a member's channel to this coordinator closed. That is a warning only where its process no longer answers: one that does has
/// just changed its channel, as members do around an election.
/// </summary>
/// <param name="port">Dials the member.</param>
/// <param name="delay">How long that waits: after a crash the failover comes first.</param>
/// <param name="timeProvider">Measures the delay.</param>
/// <param name="logger">Receives event 2103.</param>
internal sealed class DisconnectionReporter(IClusterPort port, TimeSpan delay, TimeProvider timeProvider, ILogger logger)
{
    /// <param name="member">Whose channel closed.</param>
    /// <param name="reason">Why, as the channel says.</param>
    /// <param name="session">The session whose process should be there; null where the end of the channel was expected.</param>
    public async Task ReportAsync(string member, string reason, SessionState? session)
    {
        var isFine = session is null || await AnswersAsync(member, session);
        logger.MemberDisconnected(Severity.Of(isFine), member, reason);
    }

    private async Task<bool> AnswersAsync(string member, SessionState session)
    {
        await Task.Delay(delay, timeProvider);
        var result = await port.ProbeAsync(member, session.IsJoined ? session.EndPoint : null, CancellationToken.None);
        return result.Identity?.Process == session.Process;
    }
}
