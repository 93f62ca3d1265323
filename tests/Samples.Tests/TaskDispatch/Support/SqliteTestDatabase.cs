using System.Data.Common;
using Microsoft.Data.Sqlite;
using TaskDispatch.Store;

namespace Samples.Tests.TaskDispatch;

internal sealed class SqliteTestDatabase : ITestDatabase
{
    private readonly TempDirectory _directory = new();

    public StoreProvider Provider => StoreProvider.Sqlite;

    public string ConnectionString => $"Data Source={_directory.PathOf("tasks.db")}";

    public DbConnection Connect() => new SqliteConnection(ConnectionString + ";Pooling=False");

    public ValueTask DisposeAsync()
    {
        // Windows cannot delete a file that a pooled connection keeps open.
        using var pooled = new SqliteConnection(ConnectionString);
        SqliteConnection.ClearPool(pooled);
        _directory.Dispose();
        return ValueTask.CompletedTask;
    }
}
