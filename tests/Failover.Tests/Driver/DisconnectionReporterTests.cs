using Failover.Driver;
using Failover.Sessions;
using Failover.Transport;
using Microsoft.Extensions.Logging;

namespace Failover.Tests.Driver;

public sealed class DisconnectionReporterTests
{
    private const int MemberDisconnected = 2103;

    private static readonly Guid Process = Guid.NewGuid();

    [Fact]
    public async Task A_disconnect_is_a_channel_change_if_the_process_responds() =>
        Assert.Equal(LogLevel.Information, await ReportAsync(new ProbeResult(ProbeOutcome.Answered, new PeerIdentity("n2", Process)), Process));

    [Fact]
    public async Task A_disconnect_is_a_warning_if_the_process_is_different_or_silent()
    {
        Assert.Equal(LogLevel.Warning, await ReportAsync(new ProbeResult(ProbeOutcome.Answered, new PeerIdentity("n2", Guid.NewGuid())), Process));
        Assert.Equal(LogLevel.Warning, await ReportAsync(new ProbeResult(ProbeOutcome.Refused), Process));
        Assert.Equal(LogLevel.Warning, await ReportAsync(new ProbeResult(ProbeOutcome.Silent), Process));
    }

    [Fact]
    public async Task An_expected_disconnect_is_logged_as_information() =>
        Assert.Equal(LogLevel.Information, await ReportAsync(new ProbeResult(ProbeOutcome.Refused), process: null));

    private static async Task<LogLevel> ReportAsync(ProbeResult probed, Guid? process)
    {
        using var logs = new LogRecorder();
        await using var port = new SilentPort { Probed = probed };

        await new DisconnectionReporter(port, TimeSpan.Zero, TimeProvider.System, logs)
            .ReportAsync("n2", "closed by the peer", process is { } id ? new SessionState { Id = new SessionId("n2", 1), Process = id } : null);

        var (level, message) = await logs.NextAsync(MemberDisconnected);
        Assert.Equal("Member n2 disconnected: closed by the peer.", message);
        return level;
    }
}
