using Comparison.Columns;
using Comparison.Experiments;
using Comparison.Faults;
using Comparison.Phones;
using TaskDispatch.Records;

namespace Comparison.Serving;

/// <summary>Holds all columns and applies one fault at a time to them. Thread-safe.</summary>
internal sealed class Stage(IReadOnlyList<Column> columns) : IAsyncDisposable
{
    private readonly Lock _lock = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly List<ClassResult> _before = [];
    private Task _injection = Task.CompletedTask;
    private TaskCompletionSource _endEarly = new(TaskCreationOptions.RunContinuationsAsynchronously);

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

    /// <summary>The experiment that the phones can predict, or null until the teacher selects the next one.</summary>
    public Question? Question { get; private set; } = new(FaultCatalog.All[0]);

    /// <summary>The leaderless cluster that needs a decision before the next experiment, or null.</summary>
    public string? Undecided => Playing is null && WaitsFor() is null
        ? Columns.FirstOrDefault(column => column.Leader is null)?.Mode.Title
        : null;

    /// <summary>Applies a fault to all columns at the same time. Returns null, or the reason why it cannot start now.</summary>
    public string? Inject(FaultInfo fault, bool isSurprise, TimeSpan duration, IReadOnlyDictionary<string, double> predictions)
    {
        lock (_lock)
        {
            if (Playing is not null || WaitsFor() is not null)
            {
                return "Wait until startup or the current experiment has finished.";
            }

            // A cluster without a leader cannot lose one, so the result would be a misleading 0 s.
            if (fault.Kind != FaultKind.RestartAll && Undecided is { } title)
            {
                return $"{title} has no leader. Promote one before the next experiment.";
            }

            Playing = isSurprise ? Surprise.Info : fault;
            var question = Question?.Fault == Playing ? Question : null;
            Experiments.Begin(fault, isSurprise, duration.TotalSeconds, predictions, BootClock.NowNanoseconds, question);
            Question = null;
            _endEarly = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            _injection = Task.Run(() => InjectAsync(fault, duration, _endEarly.Task));
            return null;
        }
    }

    /// <summary>Lets the phones predict an experiment. Has no effect while a fault is active.</summary>
    public void Ask(FaultInfo fault, double? seconds)
    {
        lock (_lock)
        {
            if (Playing is null)
            {
                Question = (Question?.Fault == fault ? Question : new Question(fault)) with { Seconds = seconds };
            }
        }
    }

    /// <summary>Records or changes a phone's prediction. Returns false if that experiment is not the open question.</summary>
    public bool TryPredict(string key, string phone, string mode, Guess guess)
    {
        lock (_lock)
        {
            if (Question is not { Fault.IsYesOrNo: false } || Question.Fault.Key != key)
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
            if (Question is not { Fault.IsYesOrNo: true } || Question.Fault.Key != key)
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

    /// <summary>Whether fencing is on.</summary>
    public bool HasFence { get; private set; } = true;

    /// <summary>Turns fencing on or off in all databases.</summary>
    public async Task SetFenceAsync(bool isOn, CancellationToken cancellationToken)
    {
        await Task.WhenAll(Columns.Select(column => column.SetFenceAsync(isOn, cancellationToken)));
        HasFence = isOn;
        Experiments.SetFence(isOn);
    }

    /// <summary>Returns all results of the lesson, including those from before a reset.</summary>
    public IReadOnlyList<ClassResult> Today()
    {
        lock (_lock)
        {
            return [.. _before, .. Current()];
        }
    }

    /// <summary>Resets the results and counters. Returns false during startup or while a fault is active.</summary>
    public async Task<bool> TryStartOverAsync(CancellationToken cancellationToken)
    {
        lock (_lock)
        {
            if (Playing is not null || WaitsFor() is not null)
            {
                return false;
            }

            _before.AddRange(Current());
            Experiments.Clear();
            Classroom?.StartOver();
            Question ??= new Question(FaultCatalog.All[0]);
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

    private IReadOnlyList<ClassResult> Current() =>
        Experiments.Results([.. (Classroom?.LatestVotes() ?? []).Select(vote => (vote.At, vote.Choice))], BootClock.NowNanoseconds);

    private async Task InjectAsync(FaultInfo fault, TimeSpan duration, Task endEarly)
    {
        try
        {
            if (fault.IsAboutRaft
                && (await Task.WhenAll(Columns.Select(column => column.Faults.SeparateRolesAsync(_stop.Token)))).Contains(true))
            {
                // Keep the handover out of the experiment's plot and result.
                await Task.Delay(TimeSpan.FromSeconds(ExperimentWindow.SecondsBefore + 1), TimeProvider.System, _stop.Token);
                Experiments.Postpone(BootClock.NowNanoseconds);
            }

            await Task.WhenAll(Columns.Select(column => column.Faults.ApplyAsync(fault.Kind, duration, endEarly, _stop.Token)));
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
