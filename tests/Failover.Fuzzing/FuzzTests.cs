using System.Globalization;
using Failover.Fuzzing.Targets;
using Failover.Raft;

namespace Failover.Fuzzing;

/// <summary>
/// Checks that every external input is either accepted or rejected cleanly. <c>FAILOVER_FUZZ_RUNS</c> sets the number of inputs
/// (default: 20,000), and <c>FAILOVER_FUZZ_SEED</c> the seed (default: 1).
/// </summary>
public sealed class FuzzTests(ITestOutputHelper output)
{
    private const double MostGrowthMegabytes = 50;

    [Theory]
    [InlineData("handshake")]
    [InlineData("session")]
    [InlineData("http")]
    [InlineData("member")]
    public async Task Any_input_is_understood_or_refused(string name)
    {
        var seed = Read("FAILOVER_FUZZ_SEED") ?? 1;
        var inputs = (Read("FAILOVER_FUZZ_RUNS") ?? 20_000) / 1_000;
        output.WriteLine($"FAILOVER_FUZZ_SEED={seed}");
        await using var target = AllTargets.Create(name);
        var campaign = new Campaign(target, seed);
        await campaign.RunAsync(inputs * target.Share / 10);
        var before = Campaign.MeasureMegabytes();

        await campaign.RunAsync(inputs * target.Share);

        output.WriteLine($"{campaign.Understood} understood, {campaign.Refused} refused");
        Assert.True(campaign.Understood > 0 && campaign.Refused > 0, $"The inputs test little: {campaign.Understood} understood, {campaign.Refused} refused.");
        Assert.InRange(Campaign.MeasureMegabytes() - before, double.MinValue, MostGrowthMegabytes);
    }

    /// <summary>Mutations test little if their originals are already rejected.</summary>
    [Fact]
    public async Task The_member_grants_every_Raft_sample_that_is_not_mutated()
    {
        await using var target = new MemberTarget();
        await target.BeginAsync(new Random(1));

        foreach (var request in WireSamples.Raft(raftTerm: 1))
        {
            var response = await target.SendRaftAsync(WireSamples.Frame(request));
            Assert.True(response is { Verdict: not RaftVerdict.No }, $"The response to {request} was '{response}'.");
        }
    }

    private static int? Read(string variable) =>
        Environment.GetEnvironmentVariable(variable) is { Length: > 0 } text ? int.Parse(text, CultureInfo.InvariantCulture) : null;
}
