using Samples.Tests.Outbox;

namespace Samples.Tests.Poller;

/// <summary>A guide's recipe, and the servers that it needs to complete the rows of the table <c>item</c>.</summary>
internal abstract class Workload : IAsyncDisposable
{
    public PostgresServer Database { get; } = new();

    /// <summary>The name of the recipe's class.</summary>
    public abstract string Service { get; }

    /// <summary>The compiled recipe, with a class <c>Adapter</c> that implements its interface with the replica's delegates.</summary>
    public abstract byte[] Guide { get; }

    public abstract IReadOnlyList<string> Elections { get; }

    /// <summary>The content of <c>appsettings.json</c>.</summary>
    public virtual string Settings => """{ "Failover": { "Alerts": { "Webhook": "" } } }""";

    /// <summary>Identifies the log entry about a failure that will be retried.</summary>
    public virtual string RetryWarning => "[1453]";

    /// <summary>What the notification about an outage must quote.</summary>
    public virtual string OutageCause => "NpgsqlException: Failed to connect";

    /// <summary>What the notification about an item that violates a check constraint must quote.</summary>
    public virtual string BadItemCause => "PostgresException: 23514";

    protected static CancellationToken Token => TestContext.Current.CancellationToken;

    /// <summary>Starts the servers other than the database, and returns the replicas' arguments for them.</summary>
    public virtual Task<string[]> StartAsync() => Task.FromResult<string[]>([]);

    /// <summary>Adds an item, and returns its id.</summary>
    public virtual Task<long> AddItemAsync() => Database.ReadNumberAsync("INSERT INTO item DEFAULT VALUES RETURNING id");

    public virtual Task BeginOutageAsync() => Database.StopAsync();

    public virtual Task EndOutageAsync() => Database.StartAsync();

    public virtual ValueTask DisposeAsync() => Database.DisposeAsync();
}
