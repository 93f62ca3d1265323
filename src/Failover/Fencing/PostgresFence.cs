using System.Data.Common;

namespace Failover.Fencing;

/// <summary>Ends the sessions that entered an election's fence with a lower term, because a former leader may never end them.</summary>
/// <remarks>
/// <para>
/// A transaction's term is invisible until it commits. Each transaction therefore publishes it as a shared advisory lock, which blocks
/// nobody. The lock's key is the sum of the term and an origin, which is a hash of the database, the table and the election. All releases
/// must compute the same keys. The row's <c>xmax</c> cannot replace them, because it identifies the holder but not its term.
/// </para>
/// <para>
/// The keys of an election span only a small range, so that they do not overlap those of other elections. A recovery raises terms far
/// beyond it. Such a term is published as two halves, each with its own origin, and counts only while both locks are held.
/// </para>
/// </remarks>
internal static class PostgresFence
{
    private const string MaxWholeTerm = "1048575";
    private const string MaxHighHalf = "2147483647";
    private const string MaxLowHalf = "4294967295";

    private const string InsufficientPrivilege = "42501";
    private const string UndefinedColumn = "42703";
    private const string UndefinedFunction = "42883";
    private const string FeatureNotSupported = "0A000";

    // Returns whether another transaction may hold or insert the row. A term that is already stale publishes and returns nothing.
    private static readonly string PublishTerm = InSavepoint(
        $"""
        SELECT NOT EXISTS (SELECT FROM fence WHERE election = @election AND xmax = 0),
            CASE WHEN @term <= {MaxWholeTerm} THEN {Publish("whole", "@term")}
            ELSE {Publish("high", "@term >> 32")} AND {Publish("low", $"@term & {MaxLowHalf}")} END
        WHERE NOT EXISTS (SELECT FROM fence WHERE election = @election AND term > @term)
        """);

    // It must not wait between two signals, because the next session could meanwhile begin another transaction. OFFSET keeps the planner
    // from repeating the hashes for each lock.
    private static readonly string EndLowerTerms = InSavepoint(
        $"""
        SELECT pg_terminate_backend(pid)
        FROM (SELECT {Origin("whole")} AS whole, {Origin("high")} AS high, {Origin("low")} AS low OFFSET 0) AS origin,
            pg_locks, LATERAL (SELECT (classid::bigint << 32) | objid::bigint AS key) AS published
        WHERE locktype = 'advisory' AND objsubid = 1 AND mode = 'ShareLock'
        GROUP BY pid
        HAVING COALESCE(({Highest("high", MaxHighHalf)} << 32) | {Highest("low", MaxLowHalf)}, {Highest("whole", MaxWholeTerm)}) < @term
        """);

    /// <summary>Publishes the command's <c>@term</c> for its <c>@election</c>, and ends the sessions that published a lower one.</summary>
    public static async Task EndLowerTermsAsync(DbCommand command, CancellationToken cancellationToken)
    {
        // Reading pg_locks briefly blocks the server's lock manager, so it is skipped for a free row. A missing row, or one whose last
        // transaction rolled back, looks like a held one.
        var mayBeHeld = await TryQueryAsync(command, PublishTerm, cancellationToken).ConfigureAwait(false);
        if (mayBeHeld)
        {
            await TryQueryAsync(command, EndLowerTerms, cancellationToken).ConfigureAwait(false);
        }
    }

    private static async Task<bool> TryQueryAsync(DbCommand command, string query, CancellationToken cancellationToken)
    {
        try
        {
            command.CommandText = query;
            return await command.ExecuteScalarAsync(cancellationToken).ConfigureAwait(false) is true;
        }
        catch (DbException error) when (
            error.SqlState is InsufficientPrivilege or UndefinedColumn or UndefinedFunction or FeatureNotSupported)
        {
            // The role may not end that session, or the server only imitates PostgreSQL. The fence then waits for the row.
            command.CommandText = "ROLLBACK TO SAVEPOINT failover_holder; RELEASE SAVEPOINT failover_holder";
            await command.ExecuteNonQueryAsync(cancellationToken).ConfigureAwait(false);
            return false;
        }
    }

    // Without a savepoint, an error would abort the caller's transaction. The three statements take one round trip.
    private static string InSavepoint(string query) => $"SAVEPOINT failover_holder; {query}; RELEASE SAVEPOINT failover_holder";

    private static string Publish(string part, string value) => $"pg_try_advisory_xact_lock_shared({Origin(part)} + ({value}))";

    /// <summary>The highest value that a session has published for a part of the term, or NULL.</summary>
    private static string Highest(string part, string max) =>
        $"max(key - origin.{part}) FILTER (WHERE key BETWEEN origin.{part} AND origin.{part} + {max})";

    // The shift keeps the sum with a term from overflowing.
    private static string Origin(string part) =>
        $"(hashtextextended(current_database() || ' {part} ' || @election, 'fence'::regclass::oid::bigint) >> 1)";
}
