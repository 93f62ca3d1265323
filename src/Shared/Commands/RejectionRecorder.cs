namespace Failover.Shared;

/// <summary>Audits commands that were rejected before they reached the replicated log, which would otherwise leave no record.</summary>
internal sealed class RejectionRecorder(Operations.IFailoverOperations operations, TimeProvider timeProvider)
{
    /// <summary>The maximum time by which the error response is delayed while there is no coordinator to write the record.</summary>
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(1);

    /// <summary>Records that a command was rejected. After a cancellation, the record may still be written.</summary>
    /// <returns>The reason why the record may not have been written, or null on success.</returns>
    public async Task<string?> RecordAsync(
        string verb, string? election, string? field, string message, Operations.OperatorNote by, CancellationToken cancellationToken)
    {
        // Use a new idempotency key, because the corrected command may reuse the original one.
        var note = new Operations.OperatorCommand.NoteRefusal(
            verb, election, field, message, by with { Key = $"refusal-{Guid.NewGuid():N}", Reason = null, Digest = null });
        using var timeout = new CancellationTokenSource(MaxWait, timeProvider);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
        try
        {
            var result = await operations.ExecuteAsync(note, linked.Token).ConfigureAwait(false);
            return result.Outcome is Operations.OperatorOutcome.Unavailable or Operations.OperatorOutcome.Unknown ? result.Message : null;
        }
#pragma warning disable CA1031 // The operator must receive the original error even if recording it fails.
        catch (Exception error)
#pragma warning restore CA1031
        {
            return error.Message;
        }
    }
}
