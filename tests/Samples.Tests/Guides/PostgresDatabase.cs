using Npgsql;

namespace Samples.Tests.Guides;

/// <summary>An empty database on the server of <c>FAILOVER_TEST_POSTGRES</c>, which is dropped on disposal.</summary>
internal sealed class PostgresDatabase : IAsyncDisposable
{
    public const string CreateFence = "CREATE TABLE fence (election VARCHAR(100) NOT NULL PRIMARY KEY, term BIGINT NOT NULL)";

    private readonly NpgsqlDataSource _server;

    private PostgresDatabase(string server)
    {
        _server = NpgsqlDataSource.Create(server);
        ConnectionString = $"{server};Database={Name}";
        Source = NpgsqlDataSource.Create(ConnectionString);
    }

    public string Name { get; } = $"recipe_{Guid.NewGuid():N}";

    public string ConnectionString { get; }

    public NpgsqlDataSource Source { get; }

    public static Task<PostgresDatabase> CreateAsync() => CreateAsync(template: "template1");

    /// <summary>Copies the database, which must have no connections except those of <see cref="Source"/>.</summary>
    public Task<PostgresDatabase> CopyAsync()
    {
        Source.Clear();
        return CreateAsync(Name);
    }

    public Task ExecuteAsync(string sql) => ExecuteAsync(Source, sql);

    public async Task<long> ReadNumberAsync(string query) => (long)(await ExecuteAsync(Source, query))!;

    public Task WaitForNumberAsync(long expected, string query) =>
        Eventually.TrueAsync($"'{query}' does not return {expected}", async () => await ReadNumberAsync(query) == expected);

    public async ValueTask DisposeAsync()
    {
        await Source.DisposeAsync();
        await ExecuteAsync(_server, $"DROP DATABASE {Name} WITH (FORCE)");
        await _server.DisposeAsync();
    }

    private static async Task<PostgresDatabase> CreateAsync(string template)
    {
        var server = Environment.GetEnvironmentVariable("FAILOVER_TEST_POSTGRES");
        Assert.SkipUnless(server is not null, "FAILOVER_TEST_POSTGRES names no server.");
        var database = new PostgresDatabase(server);
        await ExecuteAsync(database._server, $"CREATE DATABASE {database.Name} TEMPLATE {template}");
        return database;
    }

    private static async Task<object?> ExecuteAsync(NpgsqlDataSource source, string sql)
    {
        await using var command = source.CreateCommand(sql);
        return await command.ExecuteScalarAsync(CancellationToken.None);
    }
}
