using Comparison.Columns;
using TaskDispatch.Records;

namespace Comparison.Scripting;

/// <summary>Approves each of a column's promotion requests after a random delay, if it is still open. Does nothing at night.</summary>
internal sealed class SimulatedOperator(Column column, OperatorSettings settings, bool night, Random random)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(20);

    private readonly List<OperatorAction> _actions = [];

    /// <summary>The requests seen so far and the responses to them.</summary>
    public IReadOnlyList<OperatorAction> Actions => _actions;

    /// <summary>Runs until cancelled.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        using var timer = new PeriodicTimer(PollInterval);
        try
        {
            while (await timer.WaitForNextTickAsync(cancellationToken))
            {
                await PollAsync(cancellationToken);
            }
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
        }
    }

    private async Task PollAsync(CancellationToken cancellationToken)
    {
        if (column.State.Request is not { } request)
        {
            return;
        }

        var action = _actions.Find(action => action.Request == request.Number);
        if (action is null)
        {
            action = new OperatorAction(request.Number, request.SeenAt, night ? null : Reaction());
            _actions.Add(action);
        }

        var now = BootClock.NowNanoseconds;
        if (request.Candidate is not null
            && action.ApprovedAt is null
            && action.ReactionSeconds is { } reaction
            && now >= action.SeenAt + (reaction * 1e9))
        {
            var decision = await column.DecideAsync("approve", request.Number, request.Revision, "simulated operator", cancellationToken);

            // The approval fails if the revision is stale. The next poll then retries with the new revision.
            if (decision.Done)
            {
                _actions[_actions.IndexOf(action)] = action with { ApprovedAt = now };
            }
        }
    }

    private double Reaction()
    {
        // Box-Muller transform: a normal variate from two uniform ones.
        var normal = Math.Sqrt(-2 * Math.Log(1 - random.NextDouble())) * Math.Cos(2 * Math.PI * random.NextDouble());
        return settings.MedianSeconds * Math.Exp(settings.Spread * normal);
    }
}
