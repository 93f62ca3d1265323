using Failover;
using Failover.Fencing;
using Npgsql;

namespace Poller.Replica;

/// <summary>The data access that the guides leave to their reader. An item is an invoice, a task, a tenant's record or a price.</summary>
internal sealed class ItemStore(NpgsqlDataSource database, string member)
{
    public Task<List<int>> ListDueAsync(CancellationToken lost) =>
        ListAsync<int>("SELECT id FROM item WHERE done_by IS NULL OR repeats ORDER BY id", lost);

    public Task<List<string>> ListTenantsAsync(CancellationToken cancellationToken) =>
        ListAsync<string>("SELECT name FROM tenant", cancellationToken);

    public Task CompleteAsync(int id, Leadership leadership, CancellationToken lost) =>
        WriteFencedAsync("UPDATE item SET done_by = $1 WHERE id = $2", [member, id], leadership, lost);

    public Task AssignAsync(string[] workers, Leadership leadership, CancellationToken lost) => WriteFencedAsync(
        "UPDATE item SET worker = $1[1 + id % cardinality($1)] WHERE done_by IS NULL AND (worker IS NULL OR worker <> ALL($1))",
        [workers],
        leadership,
        lost);

    public async Task CompleteAssignedAsync(CancellationToken stopping)
    {
        await using var update = database.CreateCommand("UPDATE item SET done_by = worker WHERE worker = $1 AND done_by IS NULL");
        update.Parameters.AddWithValue(member);
        await update.ExecuteNonQueryAsync(stopping);
    }

    private async Task<List<T>> ListAsync<T>(string sql, CancellationToken cancellationToken)
    {
        await using var query = database.CreateCommand($"SELECT ARRAY({sql})");
        return [.. (T[])(await query.ExecuteScalarAsync(cancellationToken))!];
    }

    private async Task WriteFencedAsync(string sql, object[] values, Leadership leadership, CancellationToken lost)
    {
        await using var connection = await database.OpenConnectionAsync(lost);
        await using var transaction = await connection.BeginTransactionAsync(lost);
        await SqlFence.EnterAsync(transaction, leadership, lost);
        await using var update = new NpgsqlCommand(sql, connection, transaction);
        foreach (var value in values)
        {
            update.Parameters.AddWithValue(value);
        }

        await update.ExecuteNonQueryAsync(lost);
        await transaction.CommitAsync(CancellationToken.None);
    }
}
