namespace Failover.Shared;

/// <summary>Audits commands that were rejected before they reached the replicated log, which would otherwise leave no record.</summary>
internal sealed class RefusalRecorder(Operations.IFailoverOperations operations, TimeProvider timeProvider)
{
    /// <summary>The maximum time by which the error response is delayed while there is no coordinator to write the record.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(1);

    /// <summary>Records that a command was rejected.</summary>
    /// <param name="verb">The command's name.</param>
    /// <param name="election">The affected election, or null.</param>
    /// <param name="field">The invalid field, or null.</param>
    /// <param name="message">The error that was returned to the operator.</param>
    /// <param name="by">The sender.</param>
    /// <param name="cancellationToken">Cancels the wait. The record may still be written.</param>
    /// <returns>The reason why the record may not have been written, or null on success.</returns>
    public async Task<string?> RecordAsync(
        string verb, string? election, string? field, string message, Operations.OperatorNote by, CancellationToken cancellationToken)
    {
        // Use a new idempotency key, because the corrected command may reuse the original one.
        var note = new Operations.OperatorCommand.NoteRefusal(
            verb, election, field, message, by with { Key = $"refusal-{Guid.NewGuid():N}", Reason = null, Digest = null });
        using var patience = new CancellationTokenSource(Patience, timeProvider);
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, patience.Token);
        try
        {
            var result = await operations.ExecuteAsync(note, ending.Token).ConfigureAwait(false);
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
