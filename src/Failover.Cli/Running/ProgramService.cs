using Failover.Configuration;
using Failover.Diagnostics;
using Failover.Leaderships;
using Failover.Leases;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Failover.Cli.Running;

/// <summary>Runs the program for one leadership. It returns only when all of the program's processes have ended.</summary>
internal sealed class ProgramService(
    RunOptions run, GuardianKeeper guardians, ClusterSettings settings, IHostApplicationLifetime host, GuardedLoggerFactory loggers)
    : LeaderService
{
    private static readonly TimeProvider Clock = BootTimeProvider.Instance;

    private readonly ILogger _logger = loggers.CreateLogger<ProgramService>();
    private long? _graceEnd;

    protected internal override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
    {
        var held = (HeldLeadership)leadership;
        while (true)
        {
            _graceEnd = null;
            var exit = await RunProgramAsync(held, lost);

            // SIGTERM may arrive before the token is cancelled: from the guardian, or from a service manager that signals everything.
            if (!held.MayBegin || host.ApplicationStopping.IsCancellationRequested)
            {
                _logger.ProgramStopped(leadership.Election, leadership.Term, exit.Description);
                return;
            }

            if (!exit.WasStopped)
            {
                run.FinalExit = settings.Elections[run.Election].ServiceFailureAction == ServiceFailureAction.StopHost ? exit : null;
                throw new ProgramExitedException(exit);
            }

            // A renewal came too late for the guardian, which is not the program's failure.
            _logger.ProgramRestarting(leadership.Election, leadership.Term);
        }
    }

    private async Task<ProgramExit> RunProgramAsync(HeldLeadership leadership, CancellationToken lost)
    {
        var guardian = await guardians.GetAsync(lost);
        leadership.LeaseExtended += guardian.UpdateDeadlines;
        try
        {
            return await guardian.RunAsync(leadership.Term, isStopping => FindDeadlines(leadership, isStopping), lost);
        }
        finally
        {
            leadership.LeaseExtended -= guardian.UpdateDeadlines;
        }
    }

    /// <summary>The first half of the lease's safety margin is for SIGTERM, and the second half for SIGKILL to take effect.</summary>
    private Deadlines FindDeadlines(HeldLeadership leadership, bool isStopping)
    {
        var killAt = leadership.TerminateAt;
        if (!isStopping && !leadership.Token.IsCancellationRequested)
        {
            return new Deadlines(killAt - Clock.ToTimestampTicks(settings.Timing.SafetyMargin / 2), killAt);
        }

        _graceEnd ??= Clock.GetTimestamp() + Clock.ToTimestampTicks(run.Grace);
        return new Deadlines(StopAt: 0, Math.Min(killAt, _graceEnd.Value));
    }
}
