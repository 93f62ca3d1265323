using System.ComponentModel.DataAnnotations;

namespace TaskDispatch.Store;

/// <summary>Which database holds the tasks. All members must use the same one.</summary>
public sealed class StoreOptions
{
    /// <summary>The kind of database. Default: <see cref="StoreProvider.Sqlite"/>.</summary>
    [EnumDataType(typeof(StoreProvider))]
    public StoreProvider Provider { get; set; } = StoreProvider.Sqlite;

    /// <summary>The connection string. Default: <c>Data Source=tasks.db</c>, a file in the working directory.</summary>
    [Required]
    public string ConnectionString { get; set; } = "Data Source=tasks.db";

    /// <summary>Creates the store without connecting to it.</summary>
    /// <exception cref="ArgumentException">The connection string is invalid.</exception>
    public ITaskStore CreateStore(WriteFailpoint? failpoint = null) => Provider switch
    {
        StoreProvider.Postgres => new PostgresTaskStore(ConnectionString) { Failpoint = failpoint ?? new() },
        _ => new SqliteTaskStore(ConnectionString) { Failpoint = failpoint ?? new() },
    };
}
