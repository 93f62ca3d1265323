using System.Data.Common;
using Failover;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;
using Npgsql;
using Samples.Tests.Docs;
using FakeElection = Failover.Testing.FakeElection;

namespace Samples.Tests.Guides;

/// <summary>Both SQL recipes of <c>docs/guides/fencing.md</c>, as copied, with a leader that freezes before its commit.</summary>
public sealed class FrozenFenceTests
{
    private const string Commit = "await transaction.CommitAsync(";
    private const string CreateTables = $"{PostgresDatabase.CreateFence}; CREATE TABLE price (cents BIGINT); INSERT INTO price VALUES (100)";

    private static readonly AsyncLocal<Func<Task>> Freeze = new();

    private static readonly DocsPage Page = new("docs/guides/fencing.md", edit: code =>
        code.Replace(Commit, $"await {typeof(FrozenFenceTests)}.{nameof(BeforeCommitAsync)}(); {Commit}", StringComparison.Ordinal));

    private static readonly Type Prices = Page.Load("Prices");
    private static readonly Type Extensions = Page.Load("FenceExtensions");

    private static CancellationToken Token => TestContext.Current.CancellationToken;

#pragma warning disable xUnit1013 // The compiled recipes call it.
    public static Task BeforeCommitAsync() => Freeze.Value?.Invoke() ?? Task.CompletedTask;
#pragma warning restore xUnit1013

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_successor_writes_on_PostgreSQL_while_the_old_leader_is_frozen_in_the_fence(bool usesEntityFramework)
    {
        await using var database = await PostgresDatabase.CreateAsync();
        await database.ExecuteAsync(CreateTables);
        var frozen = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var resumed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var oldLeader = RaiseAndFreezeAsync();
        await frozen.Task.SoonAsync();

        await RaiseAsync(database.Source, usesEntityFramework, term: 2).SoonAsync();

        resumed.SetResult();
        await Assert.ThrowsAnyAsync<Exception>(() => oldLeader);
        Assert.Equal(101, await database.ReadNumberAsync("SELECT cents FROM price"));
        Assert.Equal(2, await database.ReadNumberAsync("SELECT term FROM fence"));

        async Task RaiseAndFreezeAsync()
        {
            Freeze.Value = () =>
            {
                frozen.SetResult();
                return resumed.Task;
            };
            await RaiseAsync(database.Source, usesEntityFramework, term: 1);
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_recipe_lets_a_transaction_pause_without_a_timeout(bool usesEntityFramework)
    {
        await using var database = await PostgresDatabase.CreateAsync();

        // The rule reads the setting inside the recipe's transaction.
        await database.ExecuteAsync(
            $"""
            {CreateTables};
            CREATE TABLE seen (timeout TEXT);
            CREATE RULE record AS ON UPDATE TO price DO INSERT INTO seen VALUES (current_setting('idle_in_transaction_session_timeout'))
            """);

        await RaiseAsync(database.Source, usesEntityFramework, term: 1);

        Assert.Equal("0", await ExecuteAsync(database.Source, "SELECT timeout FROM seen"));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_recipe_needs_no_Npgsql_and_runs_on_SQLite(bool usesEntityFramework)
    {
        using var folder = new TempDirectory();
        await using var source = SqliteFactory.Instance.CreateDataSource($"Data Source={folder.PathOf("shop.db")};Pooling=false");
        await ExecuteAsync(source, CreateTables);

        await RaiseAsync(source, usesEntityFramework, term: 1);

        Assert.Equal(101L, await ExecuteAsync(source, "SELECT cents FROM price"));
        Assert.DoesNotContain(
            (usesEntityFramework ? Extensions : Prices).Assembly.GetReferencedAssemblies(),
            assembly => assembly.Name!.StartsWith("Npgsql", StringComparison.Ordinal));
    }

    private static async Task RaiseAsync(DbDataSource source, bool usesEntityFramework, long term)
    {
        var election = new FakeElection("prices");
        var leadership = election.Grant();
        while (leadership.Term < term)
        {
            leadership = election.Grant();
        }

        if (!usesEntityFramework)
        {
            await (Task)Prices.GetMethod("RaiseAsync")!.Invoke(Activator.CreateInstance(Prices, source), [leadership, Token])!;
            return;
        }

        await using var connection = source.CreateConnection();
        var options = new DbContextOptionsBuilder();
        await using var db = new DbContext((source is NpgsqlDataSource ? options.UseNpgsql(connection) : options.UseSqlite(connection)).Options);
        var inFenceAsync = Extensions.GetMethod("InFenceAsync")!
            .CreateDelegate<Func<DbContext, Leadership, Func<Task>, CancellationToken, Task>>();
        await inFenceAsync(db, leadership, () => db.Database.ExecuteSqlRawAsync("UPDATE price SET cents = cents + 1", Token), Token);
    }

    private static async Task<object?> ExecuteAsync(DbDataSource source, string sql)
    {
        await using var command = source.CreateCommand(sql);
        return await command.ExecuteScalarAsync(Token);
    }
}
