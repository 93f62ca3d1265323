using Failover.Coordination;
using Failover.Serialization;

namespace Failover.Driver;

/// <summary>The driver's thread. It passes inputs and the time to the core, and the core's outputs to the two roles.</summary>
internal sealed class DriverLoop(
    DriverContext context, ElectionNotifier notifier, SessionRole sessionRole, CoordinatorRole coordinatorRole, EntrySizer entrySizer)
{
    private long _busySince;

    /// <inheritdoc cref="Raft.IReplicatedLogObserver.BusySince" />
    public TimeSpan? BusySince => Volatile.Read(ref _busySince) is not 0 and var since ? new TimeSpan(since) : null;

    /// <summary>Runs until the inbox is closed and empty.</summary>
    public void Run()
    {
        // Prepare while the log is opening. On a busy machine, doing it later would make a new coordinator appear to hang.
        CoreCodec.Prepare();
        List<Input> inputs = [];
        while (context.Inbox.Take(inputs, UntilWake()))
        {
            // Set once for the whole batch: many short inputs delay the last one as much as a single long one.
            Volatile.Write(ref _busySince, (inputs is [var oldest, ..] ? oldest.ArrivedAt : context.Now).Ticks);
            context.Coordinator.CommandsPerEntry = entrySizer.LimitAt(context.Now);
            foreach (var input in inputs)
            {
                Handle(input);
            }

            inputs.Clear();
            Tick();
            Volatile.Write(ref _busySince, 0);
        }

        coordinatorRole.Stop();
        context.Channels.CloseAll();
        sessionRole.Stop();
    }

    private void Handle(Input input)
    {
        context.Session.UnreadSince = context.Coordinator.UnreadSince = input.ArrivedAt;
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
        notifier.Tick(now);
        context.Session.Tick(now);
        ExecuteOutputs();
        if (now >= context.Coordinator.WakeAt)
        {
            context.Coordinator.Tick(now);
            ExecuteOutputs();
        }
    }

    private TimeSpan? UntilWake()
    {
        TimeSpan? earliest = null;
        foreach (var wakeAt in (ReadOnlySpan<TimeSpan?>)[context.Session.WakeAt, context.Coordinator.WakeAt, notifier.PublishDueAt])
        {
            earliest = earliest is null || wakeAt < earliest ? wakeAt ?? earliest : earliest;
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
