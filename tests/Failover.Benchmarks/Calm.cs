using Failover.Testing;

namespace Failover.Benchmarks;

/// <summary>Waits for members that start or warm up. How long they take depends on the machine, and a fault meanwhile would measure that.</summary>
internal static class Calm
{
    /// <summary>How much of a processor all members use together when they are idle, at most.</summary>
    private const double IdleShare = 0.3;

    /// <summary>Longer than any pause within a warm-up.</summary>
    private static readonly TimeSpan Glance = TimeSpan.FromSeconds(1.5);

    /// <summary>Waits for that long, and then until the members leave the processors alone, or for twice as long.</summary>
    public static async Task WaitAsync(IEnumerable<MemberProcess> members, TimeSpan time)
    {
        await Task.Delay(time, TimeProvider.System);
        for (var waited = TimeSpan.Zero; waited < 2 * time; waited += Glance)
        {
            var before = ProcessorTime();
            await Task.Delay(Glance, TimeProvider.System);
            if (ProcessorTime() - before < Glance * IdleShare)
            {
                return;
            }
        }

        TimeSpan ProcessorTime() => members.Where(member => !member.HasExited).Aggregate(TimeSpan.Zero, (sum, member) => sum + member.ProcessorTime);
    }
}
