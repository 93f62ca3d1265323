namespace Failover.Audit;

/// <summary>
/// Stores the complete audit trail; the cluster itself retains only the latest 1,000 records. Register a sink with <c>AddAuditSink</c>.
/// Each member writes to its own sink.
/// </summary>
/// <remarks>
/// Records are delivered in order, one call at a time and outside all locks, so a slow sink does not delay the cluster. After a restart,
/// delivery resumes with the first retained record after the number that <see cref="ReadLastNumberAsync"/> returns. A gap in the numbers
/// means that the member was offline for longer than the cluster retains records, or that the sink fell 120,000 records behind. A call that
/// throws is retried until it succeeds. Numbers can repeat only if the cluster was recovered or bootstrapped again while this member was
/// running. If that happens while the member is stopped, give the sink new storage, or it skips the numbers that it already has.
/// </remarks>
public interface IAuditSink
{
    /// <summary>Returns the number of the last record that was written, or 0.</summary>
    /// <param name="cancellationToken">Cancelled when the host stops.</param>
    ValueTask<long> ReadLastNumberAsync(CancellationToken cancellationToken);

    /// <summary>Writes records durably.</summary>
    /// <param name="records">One or more records, in order.</param>
    /// <param name="cancellationToken">Cancelled when the host stops.</param>
    ValueTask WriteAsync(IReadOnlyList<AuditRecord> records, CancellationToken cancellationToken);
}
