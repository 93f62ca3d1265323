using Failover;

namespace Exercise;

/// <summary>The solution of <c>samples/Exercise</c>, whose tests are also compiled into this project.</summary>
public sealed class CarefulPolicy : IPromotionPolicy
{
    public ValueTask<PromotionVerdict> DecideAsync(PromotionContext context, CancellationToken cancellationToken) =>
        ValueTask.FromResult(Decide(context));

    private static PromotionVerdict Decide(PromotionContext context) => context.Evidence.Cause switch
    {
        VacancyCause.FirstElection or VacancyCause.HandedOver or VacancyCause.Goodbye => PromotionVerdict.Promote(),
        VacancyCause.CrashConfirmed => context.History.Count(term => term.Cause == VacancyCause.CrashConfirmed) < 2
            ? PromotionVerdict.Promote()
            : PromotionVerdict.RequireApproval("leaders keep crashing"),
        _ => PromotionVerdict.RequireApproval("the old leader may be alive"),
    };
}
