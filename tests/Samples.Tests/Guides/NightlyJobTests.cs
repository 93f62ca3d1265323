using System.Data.Common;
using Failover;
using Failover.Testing;
using Microsoft.Data.Sqlite;
using Samples.Tests.Docs;

namespace Samples.Tests.Guides;

/// <summary>The job of <c>docs/guides/scheduled-jobs.md</c>, as the page has it, runs once a night, whatever happens.</summary>
public sealed class NightlyJobTests : IDisposable
{
    private static readonly Type Job = new DocsPage("docs/guides/scheduled-jobs.md").Load("DailyReport");

    private readonly TempDirectory _folder = new();
    private readonly ManualTime _clock = new();
    private readonly SqliteSource _database;

    public NightlyJobTests()
    {
        _database = new SqliteSource($"Data Source={_folder.PathOf("shop.db")};Pooling=False");
        using var setUp = _database.CreateCommand(
            """
            CREATE TABLE fence (election VARCHAR(100) NOT NULL PRIMARY KEY, term BIGINT NOT NULL);
            CREATE TABLE night_run (job VARCHAR(100) NOT NULL, night VARCHAR(10) NOT NULL, PRIMARY KEY (job, night));
            CREATE TABLE orders (id INTEGER PRIMARY KEY);
            CREATE TABLE report (night VARCHAR(10) NOT NULL, orders INTEGER NOT NULL);
            CREATE TRIGGER half_way AFTER INSERT ON report BEGIN SELECT half_way(); END;
            """);
        setUp.ExecuteNonQuery();
    }

    /// <summary>Berlin's clocks skip from 2:00 to 3:00 on 28 March 2027, and have the hour from 2:00 twice on 25 October 2026; the job is due at 2:30.</summary>
    [Theory]
    [InlineData("2026-10-24T20:00Z", "2026-10-24", "2026-10-25", "2026-10-26")]
    [InlineData("2027-03-27T20:00Z", "2027-03-27", "2027-03-28", "2027-03-29")]
    public async Task It_runs_once_a_night_when_the_clocks_change(string start, params string[] nights)
    {
        RequireTimeZone();
        _clock.SetUtcNow(DateTimeOffset.Parse(start, System.Globalization.CultureInfo.InvariantCulture));
        var end = _clock.GetUtcNow().AddHours(32);
        for (var term = 1; _clock.GetUtcNow() < end; term++)
        {
            // Another leads each time, and each is a process of its own.
            var election = Elect(term);
            var running = election.RunAsync(CreateJob());
            for (var checks = 0; checks < 20; checks++)
            {
                await CheckAsync();
            }

            election.Revoke();
            await running;
        }

        Assert.Equal(nights, Reports());
    }

    [Fact]
    public async Task The_next_leader_does_what_failed_half_way()
    {
        RequireTimeZone();
        _clock.SetUtcNow(new DateTimeOffset(2026, 12, 1, 4, 0, 0, TimeSpan.Zero));
        _database.HalfWay = () => throw new InvalidOperationException("The process fails.");
        await Assert.ThrowsAsync<SqliteException>(() => Elect(1).RunAsync(CreateJob()));
        Assert.Empty(Reports());

        _database.HalfWay = () => { };
        var second = Elect(2);
        var running = second.RunAsync(CreateJob());
        await CheckAsync();
        await CheckAsync();
        second.Revoke();
        await running;

        Assert.Equal(["2026-12-01"], Reports());
    }

    [Fact]
    public async Task A_leader_that_was_replaced_does_nothing()
    {
        RequireTimeZone();
        _clock.SetUtcNow(new DateTimeOffset(2026, 12, 1, 4, 0, 0, TimeSpan.Zero));
        var second = Elect(2);
        var running = second.RunAsync(CreateJob());
        await CheckAsync();
        _clock.Advance(TimeSpan.FromDays(1));

        await Assert.ThrowsAsync<Failover.Fencing.StaleTermException>(() => Elect(1).RunAsync(CreateJob()));
        second.Revoke();
        await running;
    }

    [Fact]
    public async Task Renaming_the_class_does_not_repeat_a_night()
    {
        RequireTimeZone();
        _clock.SetUtcNow(new DateTimeOffset(2026, 12, 1, 4, 0, 0, TimeSpan.Zero));
        var renamed = new DocsPage("docs/guides/scheduled-jobs.md", edit: code => code
            .Replace("class DailyReport", "class SalesReport", StringComparison.Ordinal)
            .Replace("<DailyReport>", "<SalesReport>", StringComparison.Ordinal));

        Type[] versions = [Job, renamed.Load("SalesReport")];
        for (var term = 1; term <= versions.Length; term++)
        {
            var election = Elect(term);
            var running = election.RunAsync(CreateJob(versions[term - 1]));
            await _clock.WaitForTimerAsync(TimeSpan.FromMinutes(1));
            election.Revoke();
            await running;
        }

        Assert.Equal(["2026-12-01"], Reports());
    }

    public void Dispose()
    {
        _database.Dispose();
        _folder.Dispose();
    }

    private static void RequireTimeZone() => Assert.SkipUnless(
        TimeZoneInfo.TryFindSystemTimeZoneById("Europe/Berlin", out _),
        "Requires IANA time zone names, which Windows lacks with InvariantGlobalization.");

    private static FakeElection Elect(int term)
    {
        var election = new FakeElection("daily-report");
        for (var earlier = 1; earlier < term; earlier++)
        {
            election.ElectOther("n2");
        }

        election.Grant();
        return election;
    }

    private LeaderService CreateJob(Type? type = null) => (LeaderService)Activator.CreateInstance(type ?? Job, _database, _clock)!;

    /// <summary>Waits until the job has finished a check, and starts its next one.</summary>
    private async Task CheckAsync()
    {
        await _clock.WaitForTimerAsync(TimeSpan.FromMinutes(1));
        _clock.Advance(TimeSpan.FromMinutes(3));
    }

    private List<string> Reports()
    {
        using var query = _database.CreateCommand("SELECT night FROM report ORDER BY night");
        using var rows = query.ExecuteReader();
        List<string> nights = [];
        while (rows.Read())
        {
            nights.Add(rows.GetString(0));
        }

        return nights;
    }

    /// <summary>Calls the test in the middle of the job's transaction.</summary>
    private sealed class SqliteSource(string connectionString) : DbDataSource
    {
        public Action HalfWay { get; set; } = () => { };

        public override string ConnectionString => connectionString;

        protected override DbConnection CreateDbConnection()
        {
            var connection = new SqliteConnection(connectionString);
            connection.StateChange += (_, change) =>
            {
                if (change.CurrentState == System.Data.ConnectionState.Open)
                {
                    connection.CreateFunction("half_way", () =>
                    {
                        HalfWay();
                        return 0;
                    });
                }
            };
            return connection;
        }
    }
}
