using System.Collections.Concurrent;
using System.Data;
using System.Data.Common;
using Failover;
using Failover.Operations;
using Failover.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Samples.Tests.Docs;

namespace Samples.Tests.Guides;

/// <summary>The job of <c>docs/guides/scheduled-jobs.md</c>, as the page has it, runs once a night, whatever happens.</summary>
public sealed class NightlyJobTests : IDisposable
{
    private static readonly Type Job = new DocsPage("docs/guides/scheduled-jobs.md").Load("DailyReport");

    // If the recipe replaced the test's database, the job would otherwise connect to the example's host.
    private static readonly Func<WebApplicationBuilder, WebApplication> Recipe = new DocsPage(
        "docs/guides/scheduled-jobs.md",
        edit: code => code.Replace(
            "Npgsql.NpgsqlDataSource.Create(", "Microsoft.Data.Sqlite.SqliteFactory.Instance.CreateDataSource(", StringComparison.Ordinal))
        .LoadApplication("AddLeaderService<DailyReport>");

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

    [Fact]
    public async Task A_database_outage_between_two_runs_does_not_fail_the_job()
    {
        RequireTimeZone();
        _clock.SetUtcNow(new DateTimeOffset(2026, 12, 1, 4, 0, 0, TimeSpan.Zero));
        var election = Elect(1);
        var running = election.RunAsync(CreateJob());
        await _clock.WaitForTimerAsync(TimeSpan.FromMinutes(1));

        _database.IsDown = true;
        _clock.Advance(TimeSpan.FromMinutes(1));
        await await Task.WhenAny(running, _clock.WaitForTimerAsync(TimeSpan.FromMinutes(1)));
        _database.IsDown = false;
        _clock.Advance(TimeSpan.FromDays(1));
        await _clock.WaitForTimerAsync(TimeSpan.FromMinutes(1));
        election.Revoke();
        await running;

        Assert.Equal(["2026-12-01", "2026-12-02"], Reports());
    }

    [Fact]
    public async Task It_reports_progress_every_minute_even_if_nothing_is_due()
    {
        RequireTimeZone();
        _clock.SetUtcNow(new DateTimeOffset(2026, 12, 1, 4, 0, 0, TimeSpan.Zero));
        var progress = new ProgressCounter();
        var election = Elect(1);
        var running = election.RunAsync(progress.Wrap(CreateJob()));

        await _clock.PassAsync(TimeSpan.FromMinutes(1));
        await _clock.WaitForTimerAsync(TimeSpan.FromMinutes(1));
        election.Revoke();
        await running;

        Assert.Equal(2, progress.Reports);
        Assert.Single(Reports());
    }

    [Fact]
    public async Task The_name_is_sent_with_the_type_of_its_column()
    {
        RequireTimeZone();
        var election = Elect(1);
        var running = election.RunAsync(CreateJob());
        await _clock.WaitForTimerAsync(TimeSpan.FromMinutes(1));
        election.Revoke();
        await running;

        Assert.Equal(DbType.AnsiString, Assert.Single(_database.Parameters, parameter => parameter.ParameterName == "@job").DbType);
    }

    [Fact]
    public async Task The_registration_keeps_the_clock_the_database_and_the_other_features_of_the_application()
    {
        RequireTimeZone();
        _clock.SetUtcNow(new DateTimeOffset(2026, 12, 1, 4, 0, 0, TimeSpan.Zero));
        await using var app = BuildWithoutStarting();
        Assert.Same(_clock, app.Services.GetRequiredService<TimeProvider>());
        Assert.Same(_database, app.Services.GetRequiredService<DbDataSource>());

        await using var cluster = new RecipeCluster(ExistingApplication.With(Recipe), own => own.AddSingleton<DbDataSource>(_database));
        await cluster.StartAsync();

        await Eventually.TrueAsync(() => Reports().Count > 0, () => "the job did not run");
        await ExistingApplication.AssertUnchangedAsync(cluster.Leader, cluster.Standby);

        WebApplication BuildWithoutStarting()
        {
            var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
            builder.WebHost.UseTestServer();
            builder.Services.AddSingleton<TimeProvider>(_clock).AddSingleton<DbDataSource>(_database);
            return Recipe(builder);
        }
    }

    [Fact]
    public async Task A_failing_job_is_retried_until_its_election_is_paused_and_completes_after_it_is_resumed()
    {
        const string Election = "daily-report";
        RequireTimeZone();
        var token = TestContext.Current.CancellationToken;
        var attempts = 0;
        _database.HalfWay = () => throw new InvalidOperationException($"Attempt {Interlocked.Increment(ref attempts)} fails.");
        await using var cluster = new RecipeCluster(Recipe, services => services
            .PostConfigure<FailoverOptions>(failover => failover.Quarantine.AfterServiceFailure = TimeSpan.FromMilliseconds(50))
            .AddSingleton<DbDataSource>(_database));
        var operations = (await cluster.StartVoterAsync()).Get<IFailoverOperations>();
        await Eventually.TrueAsync(() => Volatile.Read(ref attempts) >= 9, () => $"the retries ended after {attempts} attempts");

        await operations.ExecuteAsync(new OperatorCommand.PauseElection(Election, null, new("ann", "it fails", "pause")), token);
        await Eventually.TrueAsync(
            () => operations.FindElection(Election) is { Pause: not null, Leader: null, Quarantined: [] }, () => "the retries continue");
        var lastFailedTerm = operations.FindElection(Election)!.Term;
        _database.HalfWay = () => { };
        Assert.Empty(Reports());
        await operations.ExecuteAsync(new OperatorCommand.ResumeElection(Election, new("ann", "it is fixed", "resume")), token);

        await Eventually.TrueAsync(() => Reports().Count > 0, () => "the job did not run");
        Assert.Equal(lastFailedTerm + 1, operations.FindElection(Election)!.Term);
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
        private readonly ConcurrentQueue<DbCommand> _commands = [];

        public Action HalfWay { get; set; } = () => { };

        public bool IsDown { get; set; }

        /// <summary>The parameters of all commands so far.</summary>
        public IEnumerable<DbParameter> Parameters => _commands.SelectMany(command => command.Parameters.Cast<DbParameter>());

        public override string ConnectionString => connectionString;

        protected override DbConnection CreateDbConnection()
        {
            if (IsDown)
            {
                throw new IOException("The database is down.");
            }

            var connection = new RecordingConnection(connectionString, _commands);
            connection.StateChange += (_, change) =>
            {
                if (change.CurrentState == ConnectionState.Open)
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

    private sealed class RecordingConnection(string connectionString, ConcurrentQueue<DbCommand> commands)
        : SqliteConnection(connectionString)
    {
        protected override DbCommand CreateDbCommand()
        {
            var command = base.CreateDbCommand();
            commands.Enqueue(command);
            return command;
        }
    }
}
