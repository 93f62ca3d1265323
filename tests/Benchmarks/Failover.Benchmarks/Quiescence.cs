using Failover.Testing;

namespace Failover.Benchmarks;

/// <summary>Waits for members to start and warm up. A fault during that time would measure CPU contention.</summary>
internal static class Quiescence
{
    /// <summary>The share of a core that idle members use at most: a base for background JIT compilation, and a part per member.</summary>
    private const double IdleShare = 0.2, IdleSharePerMember = 0.04;

    /// <summary>Longer than any pause within a warm-up.</summary>
    private static readonly TimeSpan SampleTime = TimeSpan.FromSeconds(1.5);

    /// <summary>Bounds the wait, because tiered compilation can continue for minutes. It covers six members that start together.</summary>
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(30);

    /// <summary>Waits for the given time, and then until the members are idle.</summary>
    public static async Task WaitAsync(IEnumerable<MemberProcess> members, TimeSpan time)
    {
        await Task.Delay(time, TimeProvider.System);
        await BecomeIdleAsync(members, MaxWait);
    }

    /// <summary>Returns whether the members became idle before the timeout.</summary>
    public static async Task<bool> BecomeIdleAsync(IEnumerable<MemberProcess> members, TimeSpan timeout)
    {
        for (var waited = TimeSpan.Zero; waited < timeout; waited += SampleTime)
        {
            var before = CpuTimeOf(members);
            await Task.Delay(SampleTime, TimeProvider.System);
            if (CpuTimeOf(members) - before < SampleTime * (IdleShare + (IdleSharePerMember * members.Count())))
            {
                return true;
            }
        }

        return false;
    }

    public static TimeSpan CpuTimeOf(IEnumerable<MemberProcess> members) =>
        members.Where(member => !member.HasExited).Aggregate(TimeSpan.Zero, (sum, member) => sum + member.ProcessorTime);
}
