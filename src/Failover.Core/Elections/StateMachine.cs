namespace Failover.Elections;

/// <summary>
/// The replicated state machine: the same entries produce the same state on every member. Log contents never make it throw.
/// </summary>
internal static class StateMachine
{
    public static ApplyResult Apply(ClusterState state, long index, long raftTerm, LogEntry entry)
    {
        var transition = new Transition(state, index, raftTerm, entry);
        foreach (var command in entry.Commands)
        {
            if (Apply(transition, command) is { } refusal)
            {
                transition.Emit(new ClusterEvent.CommandIgnored(command, refusal));
            }
        }

        return transition.Finish();
    }

    private static string? Apply(Transition transition, Command command) =>
        command is IIdempotentCommand { By: { } by } && transition.IsDuplicate(by)
            ? $"command {by.Key} was answered before"
            : command.Apply(transition);
}
