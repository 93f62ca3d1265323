using Failover.Simulation.Engine;

namespace Failover.Simulation.Model;

/// <summary>
/// A custom promotion policy and the driver that calls it. It decides, throws, hangs or is late; after a timeout, an operator decides.
/// </summary>
internal sealed class CustomPolicy(World world)
{
    public const string Name = "own";

    private const long Timeout = 1_500_000;

    public void Evaluate(MemberProcess process, CoordinatorOutput.EvaluatePolicy evaluation)
    {
        var random = world.Random;
        var (delay, verdict) = random.Weighted(world.IsHealed ? [60, 20, 20, 0, 0, 0] : [30, 15, 20, 10, 10, 15]) switch
        {
            0 => Decides(random, "promoted", PromotionVerdict.Promote()),
            1 => Decides(random, "chose", PromotionVerdict.Promote(random.Pick(evaluation.Context.Evidence.Candidates).Member)),
            2 => Decides(random, "asked for approval", PromotionVerdict.RequireApproval("the policy asks for it")),
            3 => Decides(random, "waited", PromotionVerdict.Wait("the policy waits")),
            4 => Decides(random, "threw", PromotionVerdict.RequireApproval("the policy threw")),
            _ => (Timeout, FallBack(random.Chance(50) ? "hung" : "was late")),
        };
        process.After(delay, now =>
        {
            world.Trace.Line($"{process.Host.Member}: the policy says of {evaluation.Context.Election}: {verdict.Kind} {verdict.Member ?? verdict.Reason ?? "the best"}");
            world.History.PolicyEvaluated(evaluation.Context, verdict);
            process.Coordinator.PolicyEvaluated(evaluation.Id, verdict, now);
        });
    }

    private (long Delay, PromotionVerdict Verdict) Decides(Prng random, string what, PromotionVerdict verdict)
    {
        world.Coverage.Mark($"custom policy {what}");
        return (random.Between(100, random.Chance(80) ? 20_000 : Timeout - 1), verdict);
    }

    private PromotionVerdict FallBack(string what)
    {
        world.Coverage.Mark($"custom policy {what}");
        return PromotionVerdict.RequireApproval("the policy did not answer in time");
    }
}
