using Failover.Configuration;
using Failover.Leaderships;
using Failover.Leases;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Failover.Cli.Running;

/// <summary>Runs the program for one leadership. It returns only when all of the program's processes have ended.</summary>
internal sealed class ProgramService(
    RunOptions run, GuardianKeeper guardians, ClusterSettings settings, IHostApplicationLifetime host, ILogger<ProgramService> logger)
    : LeaderService
{
    private static readonly TimeProvider Clock = BootTimeProvider.Instance;

    private long? _graceEnd;

    protected internal override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
    {
        var held = (HeldLeadership)leadership;
        var guardian = await guardians.GetAsync(lost);
        var exit = await guardian.RunAsync(leadership.Term, () => FindDeadlines(held), lost);

        // The program may get SIGTERM before the token is cancelled: from the guardian, or from a service manager that signals everything.
        if (!held.MayBegin || host.ApplicationStopping.IsCancellationRequested)
        {
            logger.ProgramStopped(leadership.Election, leadership.Term, exit.Description);
            return;
        }

        if (settings.Elections[run.Election].ServiceFailureAction == ServiceFailureAction.StopHost)
        {
            run.FinalExit = exit;
        }

        throw new ProgramExitedException(exit);
    }

    /// <summary>The first half of the lease's safety margin is for SIGTERM, and the second half for SIGKILL to take effect.</summary>
    private Deadlines FindDeadlines(HeldLeadership leadership)
    {
        var killAt = leadership.TerminateAt;
        if (!leadership.Token.IsCancellationRequested)
        {
            return new Deadlines(killAt - Clock.ToTimestampTicks(settings.Timing.SafetyMargin / 2), killAt);
        }

        _graceEnd ??= Clock.GetTimestamp() + Clock.ToTimestampTicks(run.Grace);
        return new Deadlines(StopAt: 0, Math.Min(killAt, _graceEnd.Value));
    }
}
