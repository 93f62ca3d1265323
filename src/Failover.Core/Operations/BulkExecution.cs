using System.Security.Cryptography;
using System.Text;

namespace Failover.Operations;

/// <summary>
/// Executes one ordinary command per election. They are submitted concurrently, so that the coordinator writes them in a few log entries.
/// </summary>
internal static class BulkExecution
{
    /// <summary>
    /// Far below the limits of a log entry, the coordinator's command queue and a channel. A larger burst of promotions can delay a
    /// candidate's lease renewals, which makes it ineligible for the remaining ones.
    /// </summary>
    public const int MaxCommandsAtOnce = 128;

    /// <summary>A drill measures its vacancies, which many concurrent drills would lengthen.</summary>
    public const int MaxDrillsAtOnce = 4;

    private const int MaxQueriesAtOnce = 64;

    /// <summary>Returns the idempotency key of one step of a command.</summary>
    public static string DeriveKey(string key, string step) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{key} {step}")));

    public static async Task<BulkResult> ExecuteEachAsync(
        IFailoverOperations operations,
        ElectionSelector selector,
        Func<ElectionStatus, OperatorCommand?> create,
        CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(selector);
        ArgumentNullException.ThrowIfNull(create);
        if (selector.IsEmpty)
        {
            throw new ElectionSelectorException(
                OperatorOutcome.Invalid, "select", null, $"the selector is empty; set a criterion, or use {nameof(ElectionSelector)}.All");
        }

        // Without a session, the selection could be empty only because it is out of date, which would look like success.
        if (operations.Outage is { } outage)
        {
            throw new FailoverException($"No command was executed, because the elections cannot be selected: {outage}");
        }

        var planned = selector.Select(operations.Status, cancellationToken)
            .Select(election => (election.Name, Command: create(election)))
            .ToArray();
        OperatorCommand[] commands = [.. planned.Select(item => item.Command).OfType<OperatorCommand>()];
        var result = await operations.ExecuteAllAsync(commands, cancellationToken).ConfigureAwait(false);
        return result with { Skipped = [.. planned.Where(item => item.Command is null).Select(item => item.Name)] };
    }

    public static async Task<BulkResult> ExecuteAllAsync(
        IFailoverOperations operations,
        IReadOnlyList<OperatorCommand> commands,
        Func<OperatorCommand, CancellationToken, Task<OperatorResult>> execute,
        int maxAtOnce,
        CancellationToken cancellationToken)
    {
        Check(commands);
        OperatorCommand[] steps = [.. WithWholeSets(commands, operations).Select(WithDerivedKey)];
        string? outage = null;
        var results = await MapAsync(steps, maxAtOnce, RunAsync, cancellationToken).ConfigureAwait(false);
        return new BulkResult { Results = results };

        async Task<OperatorResult> RunAsync(OperatorCommand command, CancellationToken token)
        {
            // Without a coordinator, each further batch would wait for the whole operation timeout.
            if (Volatile.Read(ref outage) is { } cause)
            {
                return new OperatorResult(command.By.Key, OperatorOutcome.Unavailable, cause, command.About);
            }

            var result = await execute(command, token).ConfigureAwait(false);
            if (result.Outcome == OperatorOutcome.Unavailable)
            {
                Volatile.Write(ref outage, result.Message);
            }

            return result with { Election = command.About };
        }
    }

    /// <summary>Returns the explanations in the order of the names. An election that was removed meanwhile has none.</summary>
    public static async Task<IReadOnlyList<Explanation>> ExplainAllAsync(
        IFailoverOperations operations, IEnumerable<string> elections, CancellationToken cancellationToken) =>
        [.. (await MapAsync([.. elections], MaxQueriesAtOnce, operations.ExplainAsync, cancellationToken).ConfigureAwait(false))
            .OfType<Explanation>()];

    /// <summary>Maps the items with bounded concurrency, and keeps their order.</summary>
    public static async Task<TResult[]> MapAsync<TItem, TResult>(
        IReadOnlyList<TItem> items, int maxAtOnce, Func<TItem, CancellationToken, Task<TResult>> map, CancellationToken cancellationToken)
    {
        var results = new TResult[items.Count];
        var next = -1;
        await Task.WhenAll(Enumerable.Range(0, Math.Min(maxAtOnce, items.Count)).Select(_ => WorkAsync())).ConfigureAwait(false);
        return results;

        async Task WorkAsync()
        {
            for (var index = Interlocked.Increment(ref next); index < items.Count; index = Interlocked.Increment(ref next))
            {
                cancellationToken.ThrowIfCancellationRequested();
                results[index] = await map(items[index], cancellationToken).ConfigureAwait(false);
            }
        }
    }

    private static void Check(IReadOnlyList<OperatorCommand> commands)
    {
        ArgumentNullException.ThrowIfNull(commands);
        if (commands.Count > BulkResult.MaxElections)
        {
            throw new ArgumentException(
                $"One call accepts {BulkResult.MaxElections} elections, not {commands.Count}. Split them.", nameof(commands));
        }

        HashSet<(string, string)> seen = [];
        foreach (var command in commands)
        {
            var election = command?.About ?? throw new ArgumentException("Each command must apply to an election.", nameof(commands));
            if (!seen.Add((command.By.Key, election)))
            {
                throw new ArgumentException($"Two commands on '{election}' have the same idempotency key.", nameof(commands));
            }
        }
    }

    /// <summary>A partition set can only be removed as a whole, so the removals of all its partitions become one command.</summary>
    private static List<OperatorCommand> WithWholeSets(IReadOnlyList<OperatorCommand> commands, IFailoverOperations operations)
    {
        List<OperatorCommand> merged = [];
        foreach (var group in commands.GroupBy(command => WholeOf(command, operations)))
        {
            if (group.Count() == group.Key.Parts)
            {
                merged.Add(group.Key.Command);
            }
            else
            {
                merged.AddRange(group);
            }
        }

        return merged;
    }

    private static WholeCommand WholeOf(OperatorCommand command, IFailoverOperations operations)
    {
        if (command is not OperatorCommand.RemoveElection removal
            || operations.FindElection(removal.Election)?.Partition is not { } partition)
        {
            return new WholeCommand(command, Parts: 1);
        }

        return new WholeCommand(removal with { Election = partition.Set, By = removal.By with { Digest = null } }, partition.Count);
    }

    /// <summary>
    /// Gives each election's command its own idempotency key. An invalid note keeps its key, because a derived key would hide the error.
    /// </summary>
    private static OperatorCommand WithDerivedKey(OperatorCommand command) => command with
    {
        By = command.By with
        {
            Key = CommandFields.Check(command.By with { Reason = null }) is null
                ? DeriveKey(command.By.Key, command.About!)
                : command.By.Key,
            Digest = command.By.Digest ?? CommandDigest.Of(command),
        },
    };

    /// <summary>A command, and the number of commands on single elections that it replaces.</summary>
    private sealed record WholeCommand(OperatorCommand Command, int Parts);
}
