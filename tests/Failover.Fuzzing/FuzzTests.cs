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
    private const double MaxGrowthMegabytes = 50;

    [Theory]
    [InlineData("handshake")]
    [InlineData("session")]
    [InlineData("http")]
    [InlineData("member")]
    public async Task Every_input_is_accepted_or_rejected(string name)
    {
        var seed = Read("FAILOVER_FUZZ_SEED") ?? 1;
        var inputs = (Read("FAILOVER_FUZZ_RUNS") ?? 20_000) / 1_000;
        output.WriteLine($"FAILOVER_FUZZ_SEED={seed}");
        await using var target = AllTargets.Create(name);
        var run = new FuzzRun(target, seed);
        await run.RunAsync(inputs * target.Share / 10);
        var before = FuzzRun.MeasureMegabytes();

        await run.RunAsync(inputs * target.Share);

        output.WriteLine($"{run.Accepted} accepted, {run.Rejected} rejected");
        Assert.True(
            run.Accepted > 0 && run.Rejected > 0, $"The inputs cover too little: {run.Accepted} accepted, {run.Rejected} rejected.");
        Assert.InRange(FuzzRun.MeasureMegabytes() - before, double.MinValue, MaxGrowthMegabytes);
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
