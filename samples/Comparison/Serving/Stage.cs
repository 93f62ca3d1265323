using Comparison.Columns;
using Comparison.Experiments;
using Comparison.Faults;
using Comparison.Modes;
using Comparison.Phones;
using TaskDispatch.Records;

namespace Comparison.Serving;

/// <summary>Holds all columns and applies one fault at a time to them. Thread-safe.</summary>
internal sealed class Stage(IReadOnlyList<Column> columns) : IAsyncDisposable
{
    /// <summary>A member's crash can be confirmed only after the connections to it have been open for a moment.</summary>
    private static readonly TimeSpan SettleTime = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    private readonly Lock _lock = new();
    private readonly CancellationTokenSource _stop = new();
    private Task _injection = Task.CompletedTask;
    private TaskCompletionSource _endEarly = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public Guid Id { get; } = Guid.NewGuid();

    public IReadOnlyList<Column> Columns { get; } = columns;

    public ExperimentLog Experiments { get; } = new(columns);

    /// <summary>The class with its phones, or null if phones are disabled.</summary>
    public Classroom? Classroom { get; init; }

    /// <summary>The URL for phones.</summary>
    public string? PhoneAddress { get; set; }

    /// <summary>Returns what startup is still waiting for, or null when the lesson can begin.</summary>
    public Func<string?> WaitsFor { get; set; } = () => null;

    /// <summary>The active fault, or null.</summary>
    public FaultInfo? Playing { get; private set; }

    /// <summary>The experiment that the pages show: the selected one, or else the latest.</summary>
    public Question Question { get; private set; } = new(LessonPath.Steps[0]);

    /// <summary>Describes what the clusters must recover from before a fault can be injected, or returns null.</summary>
    public string? FindObstacle(FaultInfo fault)
    {
        // A restart of all members needs neither a leader nor a majority.
        if (fault.Kind == FaultKind.RestartAll)
        {
            return null;
        }

        // A cluster without a leader cannot lose one, so the result would be a misleading 0 s.
        if (Columns.FirstOrDefault(column => column.Leader is null) is { } vacant)
        {
            return $"Run waits until the {vacant.Mode.Title} cluster has a leader.";
        }

        // While one member is missing, the next fault would remove the majority.
        if (Columns.FirstOrDefault(column => column.State.StableFor < SettleTime) is not { } recovering)
        {
            return null;
        }

        return recovering.Cluster.Names.Except(recovering.State.Joined).FirstOrDefault() is { } missing
            ? $"Run waits until {missing} has rejoined the {recovering.Mode.Title} cluster."
            : $"Run waits until the {recovering.Mode.Title} cluster is stable.";
    }

    /// <summary>Applies a fault to all columns at the same time. Returns null, or the reason why it cannot start now.</summary>
    public string? Inject(FaultInfo fault, bool isSurprise, TimeSpan duration, IReadOnlyDictionary<string, double> predictions)
    {
        lock (_lock)
        {
            if (Playing is not null || WaitsFor() is not null)
            {
                return "Wait until startup or the current experiment has finished.";
            }

            if (FindObstacle(fault) is { } obstacle)
            {
                return obstacle;
            }

            Playing = isSurprise ? Surprise.Info : fault;
            Experiments.Begin(fault, isSurprise, duration.TotalSeconds, predictions, BootClock.NowNanoseconds);
            Question = Question.Close(Playing, duration.TotalSeconds);
            _endEarly = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            _injection = Task.Run(() => InjectAsync(fault, duration, _endEarly.Task));
            return null;
        }
    }

    /// <summary>Selects an experiment, which the phones can then predict. Has no effect while a fault is active.</summary>
    public void Ask(FaultInfo fault, double? seconds)
    {
        lock (_lock)
        {
            if (Playing is null)
            {
                Question = Question.Select(fault, seconds);
            }
        }
    }

    /// <summary>Records or changes a phone's prediction. Returns false if that experiment is not the open question.</summary>
    public bool TryPredict(string key, string phone, string mode, Guess guess)
    {
        lock (_lock)
        {
            if (Question is not { IsOpen: true, Fault.IsYesOrNo: false } || Question.Fault.Key != key)
            {
                return false;
            }

            Question = Question with { Answers = Question.Answers.SetItem((phone, mode), guess) };
            return true;
        }
    }

    /// <summary>Like <see cref="TryPredict"/>, for a yes-or-no question.</summary>
    public bool TryAnswer(string key, string phone, bool isYes)
    {
        lock (_lock)
        {
            if (Question is not { IsOpen: true, Fault.IsYesOrNo: true } || Question.Fault.Key != key)
            {
                return false;
            }

            Question = Question with { YesOrNo = Question.YesOrNo.SetItem(phone, isYes) };
            return true;
        }
    }

    /// <summary>Ends the active fault early. Returns false if there is none.</summary>
    public bool TryEnd()
    {
        lock (_lock)
        {
            return Playing is not null && _endEarly.TrySetResult();
        }
    }

    /// <summary>Returns the results since the last reset, with the class's votes in the operator-approved cluster.</summary>
    public IReadOnlyList<ClassResult> Today()
    {
        var votes = Classroom?.Votes(PromotionMode.Approval.Key) ?? [];
        return Experiments.Results([.. votes.Select(vote => (vote.Phone, vote.At, vote.Choice))], BootClock.NowNanoseconds);
    }

    /// <summary>Resets the lesson, but keeps the phones joined. Returns false during startup or while a fault is active.</summary>
    public async Task<bool> TryStartOverAsync(CancellationToken cancellationToken)
    {
        lock (_lock)
        {
            if (Playing is not null || WaitsFor() is not null)
            {
                return false;
            }

            Experiments.Clear();
            Classroom?.StartOver();
            Question = new Question(LessonPath.Steps[0]);
        }

        await Task.WhenAll(Columns.Select(column => column.StartOverAsync(cancellationToken)));
        return true;
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _injection;
        _stop.Dispose();
    }

    /// <summary>Extends a crash until every cluster has a leader, because a restarted leader would resume without approval.</summary>
    private async Task WaitForSuccessorsAsync(TimeSpan minDuration, Task endEarly)
    {
        await Task.WhenAny(Task.Delay(minDuration, TimeProvider.System, _stop.Token), endEarly);
        while (!endEarly.IsCompleted && Columns.Any(column => column.Leader is null))
        {
            await Task.Delay(PollInterval, TimeProvider.System, _stop.Token);
        }
    }

    private async Task InjectAsync(FaultInfo fault, TimeSpan duration, Task endEarly)
    {
        try
        {
            // The fence stays as it is after the fault, because the late write arrives then.
            await Task.WhenAll(Columns.Select(column => column.SetFenceAsync(fault.HasFence, _stop.Token)));

            if (fault.IsAboutRaft
                && (await Task.WhenAll(Columns.Select(column => column.Faults.SeparateRolesAsync(_stop.Token)))).Contains(true))
            {
                // Keep the handover out of the experiment's plot and result.
                await Task.Delay(TimeSpan.FromSeconds(ExperimentWindow.SecondsBefore + 1), TimeProvider.System, _stop.Token);
                Experiments.Postpone(BootClock.NowNanoseconds);
            }

            var end = endEarly;
            if (fault.Kind == FaultKind.KillLeader && Playing != Surprise.Info)
            {
                end = WaitForSuccessorsAsync(duration, endEarly);
                duration = Timeout.InfiniteTimeSpan;
            }

            await Task.WhenAll(Columns.Select(column => column.Faults.ApplyAsync(fault.Kind, duration, end, _stop.Token)));
        }
        catch (Exception error) when (error is OperationCanceledException or TimeoutException)
        {
            foreach (var column in Columns)
            {
                column.Log.Add($"The fault ended early: {error.Message}");
            }
        }
        finally
        {
            lock (_lock)
            {
                Experiments.End(isEarly: endEarly.IsCompleted, BootClock.NowNanoseconds);
                Playing = null;
            }
        }
    }
}
