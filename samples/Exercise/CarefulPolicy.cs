using Failover;

namespace Exercise;

/// <summary>Decides whether a vacancy is filled automatically or by an operator. README.md has the rules.</summary>
public sealed class CarefulPolicy : IPromotionPolicy
{
    public ValueTask<PromotionVerdict> DecideAsync(PromotionContext context, CancellationToken cancellationToken) =>
        ValueTask.FromResult(Decide(context));

    // Your code goes here. Return PromotionVerdict.Promote() or PromotionVerdict.RequireApproval("the reason").
    private static PromotionVerdict Decide(PromotionContext context) =>
        PromotionVerdict.RequireApproval($"CarefulPolicy.cs has no rule for {context.Evidence.Cause} yet");
}
