using System.Net;
using Failover.Configuration;
using Failover.Membership;
using Failover.Transport;
using Microsoft.Extensions.Logging.Abstractions;

namespace Failover.Tests.Membership;

/// <summary>A member without a vote that finds nobody to follow.</summary>
public sealed class NonVoterLogTests
{
    /// <summary>There may be hundreds of them, and each dial costs the other side a handshake.</summary>
    [Theory]
    [InlineData(null, 100)]
    [InlineData((int)ResponseCode.NotServing, 100)]
    [InlineData((int)ResponseCode.WrongCertificate, 1_000)]
    [InlineData((int)ResponseCode.DuplicateMember, 1_000)]
    public async Task It_asks_again_soon_unless_it_was_refused_for_what_somebody_has_to_change(int? refusal, int milliseconds)
    {
        var time = new ManualTime();
        var dials = 0;
        var voters = new CurrentVoters(new VoterConfiguration([]) { Join = [new IPEndPoint(IPAddress.Loopback, 7101)] });
        await using var log = new NonVoterLog(
            voters,
            new VoterConnector(
                voters,
                network: null!,
                (_, _) =>
                {
                    dials++;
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

        Assert.InRange(dials, 2, 3);
    }
}
