using Failover.Coordination;
using Failover.Serialization;

namespace Failover.Driver;

/// <summary>The driver's thread. It passes inputs and the time to the core, and the core's outputs to the two roles.</summary>
internal sealed class DriverLoop(
    DriverContext context, ElectionNotifier notifier, SessionRole sessionRole, CoordinatorRole coordinatorRole, EntrySizer entrySizer)
{
    private readonly Queue<Input> _inputs = [];

    /// <summary>The ticks of <see cref="BusySince"/>, or zero while the loop is idle. Other threads read it.</summary>
    private long _busySince;

    /// <inheritdoc cref="Raft.IReplicatedLogObserver.BusySince" />
    public TimeSpan? BusySince
    {
        get
        {
            var ticks = Volatile.Read(ref _busySince);
            return ticks == 0 ? null : new TimeSpan(ticks);
        }
    }

    /// <summary>Runs until the inbox is closed and empty, or until an exception, after which the core's state is unknown.</summary>
    /// <param name="onFailed">Called with the exception, after every leadership has ended.</param>
    public void Run(Action<Exception> onFailed)
    {
        try
        {
            HandleAll();
        }
#pragma warning disable CA1031 // It fails the member.
        catch (Exception error)
#pragma warning restore CA1031
        {
            // The loop stays busy, so that Raft moves the coordinator's role to another voter.
            context.Inbox.Close();
            sessionRole.Abandon("the member failed");
            onFailed(error);
            ReleaseCallers(onFailed);
        }

        coordinatorRole.Stop();
        context.Channels.CloseAll();
        sessionRole.Stop();
    }

    private void HandleAll()
    {
        // Prepare while the log is opening. On a busy machine, doing it later would make a new coordinator appear to hang.
        CoreCodec.Prepare();
        while (context.Inbox.Take(_inputs, UntilWake()))
        {
            // Set once for the whole batch: many short inputs delay the last one as much as a single long one.
            Volatile.Write(ref _busySince, (_inputs.TryPeek(out var oldest) ? oldest.ArrivedAt : context.Now).Ticks);
            context.Coordinator.CommandsPerEntry = entrySizer.LimitAt(context.Now);
            while (_inputs.TryDequeue(out var input))
            {
                Handle(input);
            }

            Tick();
            Volatile.Write(ref _busySince, 0);
        }
    }

    /// <summary>Accepts the calls that are still queued, so that they end with the loop. The core's outputs are discarded.</summary>
    private void ReleaseCallers(Action<Exception> onFailed)
    {
        context.Inbox.Take(_inputs, TimeSpan.Zero);
        foreach (var input in _inputs.Where(input => input.IsAwaited))
        {
            try
            {
                input.Handle(context.Now);
            }
#pragma warning disable CA1031 // The member has already failed.
            catch (Exception error)
#pragma warning restore CA1031
            {
                onFailed(error);
            }
        }
    }

    private void Handle(Input input)
    {
        context.Session.UnreadSince = context.Coordinator.UnreadSince = input.ArrivedAt;
        context.Coordinator.WallClock = context.TimeProvider.GetUtcNow();
        if (context.Now >= context.Session.WakeAt)
        {
            // A renewal that is due does not wait for the end of the batch.
            context.Session.Tick(context.Now);
            ExecuteOutputs();
        }

        input.Handle(context.Now);
        ExecuteOutputs();
    }

    private void Tick()
    {
        var now = context.Now;
        context.Session.UnreadSince = context.Coordinator.UnreadSince = context.Inbox.WaitingSince;
        context.Coordinator.WallClock = context.TimeProvider.GetUtcNow();
        notifier.Tick(now);
        context.Session.Tick(now);
        ExecuteOutputs();
        if (now >= context.Coordinator.WakeAt)
        {
            context.Coordinator.Tick(now);
            ExecuteOutputs();
        }

        coordinatorRole.CheckStarvation();
    }

    private TimeSpan? UntilWake()
    {
        TimeSpan? earliest = null;
        foreach (var wakeAt in (ReadOnlySpan<TimeSpan?>)[context.Session.WakeAt, context.Coordinator.WakeAt, notifier.PublishDueAt])
        {
            if (earliest is null || wakeAt < earliest)
            {
                earliest = wakeAt;
            }
        }

        return earliest - context.Now;
    }

    private void ExecuteOutputs()
    {
        while (true)
        {
            var session = context.Session.TakeOutputs();
            var coordinator = context.Coordinator.TakeOutputs();
            if (session.Count + coordinator.Count == 0)
            {
                context.Calls.MarkSent();
                return;
            }

            foreach (var output in session)
            {
                sessionRole.Execute(output);
            }

            foreach (var output in coordinator)
            {
                coordinatorRole.Execute(output);
            }
        }
    }
}
