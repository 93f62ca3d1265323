using System.Reflection;
using Failover;

namespace Samples.Tests;

/// <summary>Wraps a leader service, and counts its calls of <see cref="Leadership.ReportProgress"/>.</summary>
internal sealed class ProgressCounter
{
    private int _reports;

    public int Reports => Volatile.Read(ref _reports);

    public LeaderService Wrap(LeaderService service) => new CountingService(this, service);

    private sealed class CountingService(ProgressCounter counter, LeaderService inner) : LeaderService
    {
        protected override Task ExecuteAsync(Leadership leadership, CancellationToken lost)
        {
            var execute = typeof(LeaderService).GetMethod(nameof(ExecuteAsync), BindingFlags.Instance | BindingFlags.NonPublic)!;
            return (Task)execute.Invoke(inner, [new CountingLeadership(counter, leadership), lost])!;
        }
    }

    private sealed class CountingLeadership(ProgressCounter counter, Leadership inner) : Leadership
    {
        public override string Election => inner.Election;

        public override long Term => inner.Term;

        public override bool IsHeld => inner.IsHeld;

        public override TimeSpan Remaining => inner.Remaining;

        public override CancellationToken Token => inner.Token;

        public override ILeaderElection GetLeaderElection() => inner.GetLeaderElection();

        public override void ReportProgress() => Interlocked.Increment(ref counter._reports);
    }
}
