using System.Net;
using System.Text;
using Failover.Configuration;
using Failover.Following;
using Failover.Membership;
using Failover.Transport;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Tests.Membership;

/// <summary>A non-voting member's search for a voter to follow.</summary>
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

    /// <summary>A removed voter may restart with a state in which this member was a voter, before a recovery and a wipe.</summary>
    [Theory]
    [InlineData(true, "from the voter")]
    [InlineData(false, "from the removed voter")]
    public async Task The_first_state_is_taken_from_a_non_voting_member_only_if_no_voter_has_one(bool hasVoterState, string expected)
    {
        var (removed, voter) = (new IPEndPoint(IPAddress.Loopback, 7102), new IPEndPoint(IPAddress.Loopback, 7101));
        var members = new Dictionary<EndPoint, FakeVoter>
        {
            [removed] = new("n2", FirstEntry("from the removed voter") with { IsNonVoter = true }),
            [voter] = new("n1", hasVoterState ? FirstEntry("from the voter") : new StateUpdate()),
        };

        // A published address is tried before a Join address, so the removed voter responds first.
        var voters = new CurrentVoters(
            new VoterConfiguration([]) { Join = [voter] }.WithPublished(new Dictionary<string, string> { ["n2"] = removed.ToString() }));
        var (time, lease, machine) = (new FakeTimeProvider(), TimeSpan.FromSeconds(10), new ListMachine());
        var connector = new VoterConnector(voters, network: null!, ConnectAsync, lease, time);
        await using var log = new NonVoterLog(
            voters, connector, machine, new RecordingObserver(), new HistoryGuard(), state: null, lease, time, NullLogger.Instance);

        await log.StartAsync(TestContext.Current.CancellationToken);

        await Eventually.TrueAsync(() => machine.Entries.Length > 0);
        Assert.Equal(expected, machine.Entries[0]);

        Task<IFrameChannel> ConnectAsync(EndPoint address, CancellationToken cancellationToken)
        {
            if (address.Equals(voter))
            {
                // Ends the polling of a voter that has no state.
                time.Advance(lease / 4);
            }

            return members.Remove(address, out var member) ? Task.FromResult<IFrameChannel>(member) : throw new IOException("refused");
        }

        static StateUpdate FirstEntry(string text) => new() { Index = 1, Entries = [new(1, 1, Encoding.UTF8.GetBytes(text))] };
    }
}
