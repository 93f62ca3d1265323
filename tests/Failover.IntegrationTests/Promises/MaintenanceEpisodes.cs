using Failover.IntegrationTests.Promises.Checks;
using Failover.IntegrationTests.Randomized;

namespace Failover.IntegrationTests.Promises;

/// <summary>Episodes of approved drains and balancing while keys change. Each returns whether it reached its situation.</summary>
internal sealed class MaintenanceEpisodes(Application application, Operators operators, KeyChurn churn, Random random, Journal journal)
{
    public async Task<bool> MaintainWithOneOperatorAsync()
    {
        if (Find("single-1") is { Leader.Member: not Application.Spare } election)
        {
            await operators.HandOverAsync(election, Application.Spare);
        }

        return await MaintainAsync(Application.Spare, approvals: 1);
    }

    public async Task<bool> MaintainWithTwoOperatorsAsync() =>
        Find("single-2")?.Leader is { } leader && await MaintainAsync(leader.Member, approvals: 2);

    /// <summary>After the first approval of a drain, one of the plan's successors is drained. Then one of its leaders resigns.</summary>
    public async Task<bool> ChangePlanBetweenApprovalsAsync()
    {
        if (Find("single-2")?.Leader is not { Member: var member }
            || await operators.DrainAsync(Operators.Names[0], member) is not { IsAwaitingApproval: true } plan)
        {
            return false;
        }

        var move = random.Pick([.. plan.Moves.Where(move => Workload.Of(move.Election)?.Approvals == 2)]);
        journal.Step($"drain {move.To}, the planned successor in {move.Election}");
        var isChanged = await operators.SendAsync(note => new OperatorCommand.DrainMember(move.To, note));
        await operators.DrainAsync(Operators.Names[1], member);

        var resigning = random.Pick(plan.Moves).Election;
        journal.Step($"let the leader of {resigning} resign");
        await operators.SendAsync(note => new OperatorCommand.ResignLeader(resigning, note));
        await operators.DrainAsync(Operators.Names[2], member);
        await operators.DrainAsync(Operators.Names[0], member);
        return isChanged;
    }

    /// <summary>Follows the manual's planned maintenance: drain, undrain and balance.</summary>
    private async Task<bool> MaintainAsync(string member, int approvals) =>
        await CollectApprovalsAsync(approvals, actor => operators.DrainAsync(actor, member))
        && await operators.SendAsync(note => new OperatorCommand.UndrainMember(member, note))
        && await Auditor.TryWaitAsync(() => application.Connected.All(replica => replica.Operations.Status.Members.All(IsUndrained)))
        && await CollectApprovalsAsync(approvals, actor => operators.BalanceAsync(actor, approvals));

    private static bool IsUndrained(MemberStatus member) => member.Drained is null;

    /// <summary>Operators alternate until the plan is performed, because a change of the plan voids the earlier approval.</summary>
    private async Task<bool> CollectApprovalsAsync(int approvals, Func<string, Task<BalanceReport?>> approve)
    {
        for (var attempt = 0; attempt < 4 * approvals; attempt++)
        {
            churn.ChangeOneKey();
            await Task.Delay(random.Milliseconds(0, 400), TimeProvider.System);
            if (await approve(Operators.Names[attempt % approvals]) is { IsAwaitingApproval: false } report)
            {
                return report.ApprovalsNeeded == approvals;
            }
        }

        return false;
    }

    private ElectionStatus? Find(string election) => application.Status?.Elections.FirstOrDefault(one => one.Name == election);
}
