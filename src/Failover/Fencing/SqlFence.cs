using System.Data;
using System.Data.Common;
using System.Diagnostics.CodeAnalysis;
using System.Globalization;

namespace Failover.Fencing;

/// <summary>
/// Makes a database reject writes from a former leader. The database stores the highest term of each election in a table: <c>CREATE TABLE
/// fence (election VARCHAR(100) NOT NULL PRIMARY KEY, term BIGINT NOT NULL)</c>.
/// </summary>
/// <remarks>
/// <para>
/// Supports databases whose parameter names begin with <c>@</c>, such as PostgreSQL, SQL Server, MySQL and SQLite. Pass the driver's
/// own transaction, because a wrapper, such as a profiler's, hides the database from the fence. On MySQL, the fence can then admit a stale
/// term after an earlier read. On PostgreSQL, it then waits for a former leader.
/// </para>
/// <para>
/// On PostgreSQL, a writer ends the sessions whose open transactions entered the same fence with a lower term, if its role may end them.
/// That closes their connections, so never continue a fenced transaction's work on a reopened connection. Each election that a transaction
/// enters takes one shared advisory lock, or two from term 1,048,576 on.
/// </para>
/// </remarks>
[SuppressMessage("ApiDesign", "RS0026", Justification = "No argument fits both overloads.")]
public static class SqlFence
{
    private const string Raise = "UPDATE fence SET term = @term WHERE election = @election AND term <= @term";
    private const string Read = "SELECT term FROM fence WHERE election = @election";
    private const string Insert = "INSERT INTO fence (election, term) VALUES (@election, @term)";
    private const string Savepoint = "failover_fence";

    // In MySQL, concurrent first writers would deadlock, and a plain SELECT may read a stale snapshot.
    private const string RaiseInMySql = Insert + " ON DUPLICATE KEY UPDATE term = GREATEST(term, @term)";
    private const string ReadInMySql = Read + " FOR UPDATE";

    /// <summary>
    /// Admits a transaction's writes, unless the fence has seen a higher term. Call this first in the transaction. Other writers block in
    /// this method until the transaction ends. On PostgreSQL, a writer with a higher term ends the transaction's session instead.
    /// </summary>
    /// <param name="transaction">The transaction to fence.</param>
    /// <param name="leadership">
    /// The writer's leadership: the one passed to its <see cref="LeaderService"/>, or returned by
    /// <see cref="ILeaderElection.WaitForLeadershipAsync"/> when the work began.
    /// </param>
    /// <param name="cancellationToken">Cancels the wait.</param>
    /// <exception cref="LeadershipLostException">The leadership has ended.</exception>
    /// <exception cref="StaleTermException">
    /// The fence has seen a higher term. Nothing was written, and the transaction remains usable. On PostgreSQL, a transaction that waited
    /// for that term can still hold the fence's row, so the next writer can end its session.
    /// </exception>
    /// <exception cref="DbException">A database error occurred.</exception>
    public static async Task EnterAsync(DbTransaction transaction, Leadership leadership, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(transaction);
        ArgumentNullException.ThrowIfNull(leadership);
        leadership.ThrowIfLost();
        await EnterAsync(transaction, leadership.Election, leadership.Term, leadership, cancellationToken).ConfigureAwait(false);
        leadership.ThrowIfLost();
    }

    /// <summary>
    /// Admits a transaction's writes, unless the fence has seen a higher term. Call this first in the transaction. Other writers block in
    /// this method until the transaction ends. On PostgreSQL, a writer with a higher term ends the transaction's session instead.
    /// </summary>
    /// <param name="transaction">The transaction to fence.</param>
    /// <param name="election">The name of the election.</param>
    /// <param name="term">
    /// The writer's <see cref="Leadership.Term"/>. Do not use the term of <see cref="ILeaderElection.Current"/>, which may be the
    /// successor's.
    /// </param>
    /// <param name="cancellationToken">Cancels the wait.</param>
    /// <exception cref="StaleTermException">
    /// The fence has seen a higher term. Nothing was written, and the transaction remains usable. On PostgreSQL, a transaction that waited
    /// for that term can still hold the fence's row, so the next writer can end its session.
    /// </exception>
    /// <exception cref="DbException">A database error occurred.</exception>
    public static async Task EnterAsync(
        DbTransaction transaction,
        string election,
        long term,
        CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(transaction);
        ArgumentException.ThrowIfNullOrWhiteSpace(election);
        ArgumentOutOfRangeException.ThrowIfLessThan(term, 1);
        await EnterAsync(transaction, election, term, writer: null, cancellationToken).ConfigureAwait(false);
    }

    private static async Task EnterAsync(
        DbTransaction transaction, string election, long term, Leadership? writer, CancellationToken cancellationToken)
    {
        var command = transaction.Connection?.CreateCommand()
            ?? throw new ArgumentException("The transaction has ended.", nameof(transaction));
        await using var commandDisposal = command.ConfigureAwait(false);
        command.Transaction = transaction;

        // Match the column's type. With a Unicode parameter, SQL Server would convert every row and block on other elections' locks.
        Add(command, "@election", DbType.AnsiString, election);
        Add(command, "@term", DbType.Int64, term);

        if (command.GetType().Name == "MySqlCommand")
        {
            await ExecuteAsync(command, RaiseInMySql, cancellationToken).ConfigureAwait(false);
            await RowExistsAsync(command, ReadInMySql, term, writer, cancellationToken).ConfigureAwait(false);
            return;
        }

        if (command.GetType().Name == "NpgsqlCommand")
        {
            await PostgresFence.EndLowerTermsAsync(command, cancellationToken).ConfigureAwait(false);
        }

        if (await ExecuteAsync(command, Raise, cancellationToken).ConfigureAwait(false) > 0
            || (!await RowExistsAsync(command, Read, term, writer, cancellationToken).ConfigureAwait(false)
                && await TryInsertAsync(command, transaction, term, writer, cancellationToken).ConfigureAwait(false)))
        {
            return;
        }

        // Another writer has just inserted the row, or the server does not report row counts (SQL Server with NOCOUNT ON). If the row
        // existed before this update and has no higher term after it, this transaction has updated it and holds its lock.
        await ExecuteAsync(command, Raise, cancellationToken).ConfigureAwait(false);
        if (!await RowExistsAsync(command, Read, term, writer, cancellationToken).ConfigureAwait(false))
        {
            await ExecuteAsync(command, Insert, cancellationToken).ConfigureAwait(false);
        }
    }

    /// <summary>Returns whether the election has a row.</summary>
    /// <exception cref="StaleTermException">The row has a higher term.</exception>
    private static async Task<bool> RowExistsAsync(
        DbCommand command, string read, long term, Leadership? writer, CancellationToken cancellationToken)
    {
        command.CommandText = read;
        if (await command.ExecuteScalarAsync(cancellationToken).ConfigureAwait(false) is not { } value)
        {
            return false;
        }

        var highest = Convert.ToInt64(value, CultureInfo.InvariantCulture);
        return highest <= term ? true : throw new StaleTermException(term, highest, writer);
    }

    /// <summary>Inserts the election's row. Returns false if another writer inserted it first.</summary>
    private static async Task<bool> TryInsertAsync(
        DbCommand command, DbTransaction transaction, long term, Leadership? writer, CancellationToken cancellationToken)
    {
        // Use a savepoint, because in databases such as PostgreSQL an error aborts the transaction.
        if (transaction.SupportsSavepoints)
        {
            await transaction.SaveAsync(Savepoint, cancellationToken).ConfigureAwait(false);
        }

        try
        {
            await ExecuteAsync(command, Insert, cancellationToken).ConfigureAwait(false);
            return true;
        }
        catch (DbException) when (transaction.Connection is not null)
        {
            if (transaction.SupportsSavepoints)
            {
                await transaction.RollbackAsync(Savepoint, cancellationToken).ConfigureAwait(false);
            }

            // Providers share no error code for a duplicate key. Without a visible row, the error stands, as for a timeout.
            if (!await RowExistsAsync(command, Read, term, writer, cancellationToken).ConfigureAwait(false))
            {
                throw;
            }

            return false;
        }
    }

    private static Task<int> ExecuteAsync(DbCommand command, string sql, CancellationToken cancellationToken)
    {
        command.CommandText = sql;
        return command.ExecuteNonQueryAsync(cancellationToken);
    }

    private static void Add(DbCommand command, string name, DbType type, object value)
    {
        var parameter = command.CreateParameter();
        parameter.ParameterName = name;
        parameter.DbType = type;
        parameter.Value = value;
        command.Parameters.Add(parameter);
    }
}
