using System.Net;
using Failover.Configuration;
using Failover.Membership;
using Failover.Transport;
using Microsoft.Extensions.Logging.Abstractions;

namespace Failover.Tests.Membership;

/// <summary>A non-voting member that finds no voter to follow.</summary>
public sealed class NonVoterLogTests
{
    /// <summary>There may be hundreds of such members, and each attempt costs the voter a handshake.</summary>
    [Theory]
    [InlineData(null, 100)]
    [InlineData((int)ResponseCode.NotServing, 100)]
    [InlineData((int)ResponseCode.WrongCertificate, 1_000)]
    [InlineData((int)ResponseCode.DuplicateMember, 1_000)]
    public async Task A_retry_is_quick_unless_the_rejection_needs_operator_action(int? refusal, int milliseconds)
    {
        var time = new ManualTime();
        var attempts = 0;
        var voters = new CurrentVoters(new VoterConfiguration([]) { Join = [new IPEndPoint(IPAddress.Loopback, 7101)] });
        await using var log = new NonVoterLog(
            voters,
            new VoterConnector(
                voters,
                network: null!,
                (_, _) =>
                {
                    attempts++;
                    throw new IOException("nobody", refusal is { } code ? new HandshakeException("refused", (ResponseCode)code) : null);
                },
                lease: TimeSpan.FromSeconds(10),
                time),
            stateMachine: null!,
            observer: null!,
            new HistoryGuard(),
            state: null,
            lease: TimeSpan.FromSeconds(10),
            time,
            NullLogger.Instance);

        await log.StartAsync(TestContext.Current.CancellationToken);
        await time.PassAsync(TimeSpan.FromMilliseconds(milliseconds));
        await time.PassAsync(TimeSpan.FromMilliseconds(milliseconds));

        Assert.InRange(attempts, 2, 3);
    }
}
