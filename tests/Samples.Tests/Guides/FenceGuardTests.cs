using System.Data;
using Failover;
using Failover.Testing;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;
using Npgsql;

namespace Samples.Tests.Guides;

/// <summary>The EF Core recipe of <c>docs/guides/fencing.md</c> and its copy in Outbox never continue on a new connection.</summary>
public sealed class FenceGuardTests
{
    private const string CountRows = "SELECT count(*) FROM \"Row\"";

    private readonly Leadership _leadership = new FakeElection("import").Grant();

    public enum Copy
    {
        Manual,
        Outbox,
    }

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(Copy.Manual, false, "")]
    [InlineData(Copy.Manual, true, "")]
    [InlineData(Copy.Manual, false, "Keepalive=1")]
    [InlineData(Copy.Outbox, false, "")]
    public async Task Work_that_skips_failed_rows_writes_nothing_after_its_session_ends(Copy copy, bool isSynchronous, string settings)
    {
        await using var database = await PostgresDatabase.CreateAsync();
        await using var pool = NpgsqlDataSource.Create($"{database.ConnectionString};{settings}");
        await using var db = await CreateTablesAsync(new DbContextOptionsBuilder().UseNpgsql(pool));

        await Assert.ThrowsAnyAsync<Exception>(() => InFenceAsync(copy, db, async () =>
        {
            await SaveOrSkipAsync(db, isSynchronous);
            await EndSessionAsync(database, db);
            if (settings.Length > 0)
            {
                await Eventually.TrueAsync(() => db.Database.GetDbConnection().State == ConnectionState.Closed);
            }

            for (var row = 0; row < 4; row++)
            {
                await SaveOrSkipAsync(db, isSynchronous);
            }
        }));

        Assert.Equal(0, await database.ReadNumberAsync(CountRows));
        await using var first = await pool.OpenConnectionAsync(Token);
        await using var second = await pool.OpenConnectionAsync(Token);
        Assert.NotEqual(first.ProcessID, second.ProcessID);
        await AssertReusableAsync(copy, db);
    }

    [Theory]
    [InlineData(Copy.Manual)]
    [InlineData(Copy.Outbox)]
    public async Task The_execution_strategy_repeats_work_whose_session_has_ended(Copy copy)
    {
        await using var database = await PostgresDatabase.CreateAsync();
        await using var db = await CreateTablesAsync(
            new DbContextOptionsBuilder().UseNpgsql(database.Source, postgres => postgres.EnableRetryOnFailure()));
        var attempts = 0;

        await InFenceAsync(copy, db, async () =>
        {
            db.Add(new Row());
            await db.SaveChangesAsync(Token);
            if (++attempts == 1)
            {
                await EndSessionAsync(database, db);
            }

            db.Add(new Row());
        });

        Assert.Equal(2, attempts);
        Assert.Equal(2, await database.ReadNumberAsync(CountRows));
    }

    [Fact]
    public async Task Work_can_skip_a_duplicate_and_commit_the_other_rows()
    {
        await using var database = await PostgresDatabase.CreateAsync();
        await using var db = await CreateTablesAsync(new DbContextOptionsBuilder().UseNpgsql(database.Source));

        await InFenceAsync(Copy.Manual, db, async () =>
        {
            await SaveOrSkipAsync(db, isSynchronous: false, id: 1);
            await SaveOrSkipAsync(db, isSynchronous: false, id: 1);
            await SaveOrSkipAsync(db, isSynchronous: false, id: 2);
        });

        Assert.Equal(2, await database.ReadNumberAsync(CountRows));
    }

    [Theory]
    [InlineData(Copy.Manual)]
    [InlineData(Copy.Outbox)]
    public async Task Work_writes_nothing_after_its_SQLite_connection_was_closed(Copy copy)
    {
        using var folder = new TempDirectory();
        var settings = new SqliteConnectionStringBuilder { DataSource = folder.PathOf("shop.db"), Pooling = false };
        await using var db = await CreateTablesAsync(new DbContextOptionsBuilder().UseSqlite(settings.ConnectionString));

        await Assert.ThrowsAnyAsync<Exception>(() => InFenceAsync(copy, db, async () =>
        {
            await SaveOrSkipAsync(db, isSynchronous: false);
            await db.Database.GetDbConnection().CloseAsync();
            await SaveOrSkipAsync(db, isSynchronous: false);
            await SaveOrSkipAsync(db, isSynchronous: false);
        }));

        await AssertReusableAsync(copy, db);
    }

    private static async Task<Import> CreateTablesAsync(DbContextOptionsBuilder options)
    {
        var db = new Import(options.Options);
        await db.Database.ExecuteSqlRawAsync(db.Database.GenerateCreateScript(), Token);
        return db;
    }

    private static async Task EndSessionAsync(PostgresDatabase database, DbContext db)
    {
        var session = ((NpgsqlConnection)db.Database.GetDbConnection()).ProcessID;
        await database.ExecuteAsync($"SELECT pg_terminate_backend({session})");
        await database.WaitForNumberAsync(0, $"SELECT count(*) FROM pg_stat_activity WHERE pid = {session}");
    }

    private static async Task SaveOrSkipAsync(DbContext db, bool isSynchronous, int id = 0)
    {
        db.Add(new Row { Id = id });
        await Record.ExceptionAsync(() => isSynchronous ? Task.FromResult(db.SaveChanges()) : db.SaveChangesAsync(Token));
        db.ChangeTracker.Clear();
    }

    private Task InFenceAsync(Copy copy, DbContext db, Func<Task> work) => copy == Copy.Manual
        ? FenceRecipe.InFenceAsync(db, _leadership, work, Token)
        : global::Outbox.FenceExtensions.InFenceAsync(db, _leadership, work, Token);

    private async Task AssertReusableAsync(Copy copy, DbContext db)
    {
        Assert.Equal(0, await db.Set<Row>().CountAsync(Token));
        await InFenceAsync(copy, db, async () => await db.AddAsync(new Row(), Token));
        Assert.Equal(1, await db.Set<Row>().CountAsync(Token));
    }

    private sealed class Row
    {
        public int Id { get; init; }
    }

    private sealed class Import(DbContextOptions options) : DbContext(options)
    {
        protected override void OnModelCreating(ModelBuilder modelBuilder)
        {
            modelBuilder.Entity<Row>();
            FenceRecipe.MapFence(modelBuilder, null);
        }
    }
}
