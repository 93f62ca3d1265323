using Failover.Elections;

namespace Failover.Driver;

/// <summary>The application's joins and leaves that wait for the cluster. For the loop thread only.</summary>
internal sealed class CandidacyWaiters(DriverContext context)
{
    /// <summary>The calls for one election complete together: an earlier one has the same outcome, or has been overtaken.</summary>
    private readonly Dictionary<string, List<TaskCompletionSource<JoinResult>>> _calls = [];

    public void Add(string election, TaskCompletionSource<JoinResult> call)
    {
        if (call.Task.IsCompleted)
        {
            return;
        }

        if (!_calls.TryGetValue(election, out var calls))
        {
            _calls[election] = calls = [];
        }

        calls.Add(call);
        CompleteIfSettled(election);
    }

    /// <summary>Examines only the elections that have changed, because tens of thousands may be waiting for their turn.</summary>
    public void OnApplied(ClusterState before, ClusterState state)
    {
        if (_calls.Count == 0)
        {
            return;
        }

        foreach (var election in state.Elections.FindChanged(before.Elections))
        {
            CompleteIfSettled(election);
        }
    }

    public void OnRejected(string election) => CompleteIfSettled(election);

    /// <summary>Completes all calls that no longer need to wait.</summary>
    public void CompleteSettled()
    {
        foreach (var election in _calls.Keys)
        {
            CompleteIfSettled(election);
        }
    }

    /// <summary>Completes all calls, because the loop has ended.</summary>
    public void Close()
    {
        foreach (var election in _calls.Keys)
        {
            Complete(election, JoinResult.NotRecorded);
        }
    }

    private void CompleteIfSettled(string election)
    {
        if (!_calls.ContainsKey(election))
        {
            return;
        }

        if (context.Session.FindRejection(election) is { } reason)
        {
            Complete(election, new JoinResult(JoinOutcome.Rejected, reason));
        }
        else if (context.Session.IsSettled(election))
        {
            var candidate = context.Feed.State.Elections.GetValueOrDefault(election)?.Candidates.GetValueOrDefault(context.Self);
            Complete(election, candidate?.Process == context.Settings.Session.Process ? JoinResult.Recorded : JoinResult.NotRecorded);
        }
    }

    private void Complete(string election, JoinResult result)
    {
        foreach (var call in _calls[election])
        {
            call.SetResult(result);
        }

        _calls.Remove(election);
    }
}
