using System.Data;
using System.Data.Common;
using System.Globalization;
using Failover;
using Failover.Fencing;
using Failover.Testing;
using Microsoft.Data.Sqlite;
using MySqlConnector;
using Npgsql;

namespace Samples.Tests.Guides;

/// <summary>A database refuses a leader that was replaced, and nobody else.</summary>
public sealed class SqlFenceTests : IAsyncLifetime
{
    private readonly TempDirectory _folder = new();
    private readonly List<DbDataSource> _opened = [];
    private readonly string _schema = $"fence_{Guid.NewGuid():N}";

    public enum Counting
    {
        /// <summary>As SQL Server does with NOCOUNT ON.</summary>
        Nothing,

        /// <summary>As MySQL does where it is told to: a row that has the value already does not count.</summary>
        Changes,
    }

    private static CancellationToken Cancelled => TestContext.Current.CancellationToken;

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    [Theory]
    [InlineData("sqlite")]
    [InlineData("postgres")]
    [InlineData("mysql")]
    public async Task It_refuses_lower_terms(string provider)
    {
        var database = await OpenAsync(provider);

        await WriteAsync(database, "prices", 1);
        await WriteAsync(database, "prices", 1);
        await WriteAsync(database, "prices", 3);
        var refusal = await Assert.ThrowsAsync<StaleTermException>(() => WriteAsync(database, "prices", 2));
        await WriteAsync(database, "another", 2);

        Assert.Equal((2, 3), (refusal.Term, refusal.HighestTerm));
        Assert.Equal(7, await SumAsync(database));
    }

    [Theory]
    [InlineData("sqlite")]
    [InlineData("postgres")]
    [InlineData("mysql")]
    public async Task The_first_writes_may_come_all_at_once(string provider)
    {
        var database = await OpenAsync(provider);

        for (var election = 0; election < 5; election++)
        {
            await Task.WhenAll(Enumerable.Range(0, 6).Select(_ => WriteAsync(database, $"election-{election}", 1)));
        }

        Assert.Equal(30, await SumAsync(database));
    }

    /// <summary>In MySQL, a transaction that has read before goes on reading what was there then.</summary>
    [Theory]
    [InlineData("postgres")]
    [InlineData("mysql")]
    public async Task A_replaced_leader_is_refused_in_a_transaction_that_has_read_before(string provider)
    {
        var database = await OpenAsync(provider);
        await WriteAsync(database, "prices", 1);
        await using var connection = await database.OpenConnectionAsync(Cancelled);
        await using var transaction = await connection.BeginTransactionAsync(Cancelled);
        await using var look = connection.CreateCommand();
        look.Transaction = transaction;
        look.CommandText = "SELECT COUNT(*) FROM written";
        await look.ExecuteScalarAsync(Cancelled);

        await WriteAsync(database, "prices", 2);

        await Assert.ThrowsAsync<StaleTermException>(() => SqlFence.EnterAsync(transaction, "prices", 1, Cancelled));
    }

    [Theory]
    [InlineData(Counting.Nothing)]
    [InlineData(Counting.Changes)]
    public async Task The_leader_is_admitted_where_rows_are_not_counted(Counting counting)
    {
        var database = await OpenAsync("sqlite", counting);

        for (var write = 0; write < 3; write++)
        {
            await WriteAsync(database, "prices", 5);
        }

        await WriteAsync(database, "prices", 6);
        await Assert.ThrowsAsync<StaleTermException>(() => WriteAsync(database, "prices", 5));
        Assert.Equal(21, await SumAsync(database));
    }

    [Fact]
    public async Task A_leadership_writes_in_its_own_term_and_says_when_it_is_over()
    {
        var database = await OpenAsync("sqlite");
        var election = new FakeElection("prices");
        var leadership = election.Grant();
        await EnterAsync(database, leadership);

        election.ElectOther("n2");

        Assert.Equal(2, election.Current.Term);
        var over = await Assert.ThrowsAsync<LeadershipLostException>(() => EnterAsync(database, leadership));
        Assert.Equal(("prices", 1), (over.Election, over.Term));
        Assert.Equal(1L, await ScalarAsync(database, "SELECT term FROM fence"));
    }

    [Fact]
    public async Task A_lease_that_expires_during_the_update_of_the_fence_is_rejected()
    {
        var database = await OpenAsync("sqlite");
        var election = new FakeElection("prices");
        var leadership = election.Grant();
        await EnterAsync(database, leadership);
        await ExecuteAsync(database, "CREATE TRIGGER expiry AFTER UPDATE ON fence BEGIN SELECT expire_lease(); END");
        await using var connection = (SqliteConnection)await database.OpenConnectionAsync(Cancelled);
        connection.CreateFunction("expire_lease", () =>
        {
            election.Lapse();
            return 0;
        });
        await using var transaction = await connection.BeginTransactionAsync(Cancelled);

        await Assert.ThrowsAsync<LeadershipLostException>(() => SqlFence.EnterAsync(transaction, leadership, Cancelled));
    }

    [Fact]
    public async Task A_leader_that_is_refused_is_told_of_copied_databases()
    {
        var database = await OpenAsync("sqlite");
        await ExecuteAsync(database, "INSERT INTO fence VALUES ('prices', 27)");
        var leadership = new FakeElection("prices").Grant();

        var refusal = await Assert.ThrowsAsync<StaleTermException>(() => EnterAsync(database, leadership));

        Assert.Contains("terms of another cluster", refusal.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("another member leads", refusal.Message, StringComparison.Ordinal);

        // As the guide says.
        await ExecuteAsync(database, "DELETE FROM fence WHERE election = 'prices'");
        await EnterAsync(database, leadership);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var database in _opened)
        {
            if (database is not SqliteSource)
            {
                await ExecuteAsync(database, $"DROP SCHEMA {_schema}{(database is NpgsqlDataSource ? " CASCADE" : "")}");
            }

            await database.DisposeAsync();
        }

        _folder.Dispose();
    }

    private static async Task EnterAsync(DbDataSource database, Leadership leadership)
    {
        await using var connection = await database.OpenConnectionAsync(Cancelled);
        await using var transaction = await connection.BeginTransactionAsync(Cancelled);
        await SqlFence.EnterAsync(transaction, leadership, Cancelled);
        await transaction.CommitAsync(Cancelled);
    }

    private static async Task WriteAsync(DbDataSource database, string election, long term)
    {
        await using var connection = await database.OpenConnectionAsync(Cancelled);
        await using var transaction = await connection.BeginTransactionAsync(Cancelled);
        await SqlFence.EnterAsync(transaction, election, term, Cancelled);
        await using var command = connection.CreateCommand();
        command.Transaction = transaction;
        command.CommandText = string.Create(CultureInfo.InvariantCulture, $"INSERT INTO written (term) VALUES ({term})");
        await command.ExecuteNonQueryAsync(Cancelled);
        await transaction.CommitAsync(Cancelled);
    }

    private static async Task<long> SumAsync(DbDataSource database) =>
        Convert.ToInt64(await ScalarAsync(database, "SELECT SUM(term) FROM written"), CultureInfo.InvariantCulture);

    private static async Task<object?> ScalarAsync(DbDataSource database, string sql)
    {
        await using var command = database.CreateCommand(sql);
        return await command.ExecuteScalarAsync(Cancelled);
    }

    private static async Task ExecuteAsync(DbDataSource database, string sql)
    {
        await using var command = database.CreateCommand(sql);
        await command.ExecuteNonQueryAsync(CancellationToken.None);
    }

    private static string Server(string variable)
    {
        var server = Environment.GetEnvironmentVariable(variable);
        Assert.SkipUnless(server is not null, $"{variable} names no server.");
        return server;
    }

    /// <summary>Opens a database of this test's own.</summary>
    private async Task<DbDataSource> OpenAsync(string provider, Counting? counting = null)
    {
        DbDataSource database;
        switch (provider)
        {
            case "postgres":
                database = NpgsqlDataSource.Create($"{Server("FAILOVER_TEST_POSTGRES")};Search Path={_schema}");
                await ExecuteAsync(database, $"CREATE SCHEMA {_schema}");
                break;
            case "mysql":
                await using (var server = new MySqlDataSource(Server("FAILOVER_TEST_MYSQL")))
                {
                    await ExecuteAsync(server, $"CREATE SCHEMA {_schema}");
                }

                database = new MySqlDataSource($"{Server("FAILOVER_TEST_MYSQL")};Database={_schema}");
                break;
            default:
                database = new SqliteSource($"Data Source={_folder.PathOf("test.db")};Pooling=False", counting);
                break;
        }

        _opened.Add(database);
        await ExecuteAsync(database, "CREATE TABLE fence (election VARCHAR(100) NOT NULL PRIMARY KEY, term BIGINT NOT NULL)");
        await ExecuteAsync(database, "CREATE TABLE written (term BIGINT NOT NULL)");
        return database;
    }

    private sealed class SqliteSource(string connectionString, Counting? counting) : DbDataSource
    {
        public override string ConnectionString => connectionString;

        protected override DbConnection CreateDbConnection() => new CountingConnection(connectionString, counting);
    }

    private sealed class CountingConnection(string connectionString, Counting? counting) : SqliteConnection(connectionString)
    {
        public override SqliteCommand CreateCommand() => new CountingCommand(counting) { Connection = this, Transaction = Transaction };
    }

    private sealed class CountingCommand(Counting? counting) : SqliteCommand
    {
        public override int ExecuteNonQuery()
        {
            // With Unicode text, SQL Server would read the rows of all elections to find this one.
            Assert.All(
                Parameters.Cast<SqliteParameter>().Where(parameter => parameter.Value is string),
                parameter => Assert.Equal(DbType.AnsiString, parameter.DbType));

            var before = counting == Counting.Changes && CommandText.StartsWith("UPDATE", StringComparison.Ordinal) ? ReadTerms() : null;
            var rows = base.ExecuteNonQuery();
            return counting == Counting.Nothing ? -1 : before is not null && before == ReadTerms() ? 0 : rows;
        }

        private string? ReadTerms()
        {
            using var read = new SqliteCommand("SELECT group_concat(election || term) FROM fence", Connection, Transaction);
            return $"{read.ExecuteScalar()}";
        }
    }
}
