using System.Net;
using System.Text.Json;
using Failover.AspNetCore.Tests.Events;
using Failover.AspNetCore.Tests.Support;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.AspNetCore.Tests.Access;

/// <summary>Several teams in one cluster: each sees and operates its own elections, and learns of no other.</summary>
public sealed class TeamTests : IAsyncLifetime
{
    private const string Hidden = "elsewhere";

    // The load balancer probes reveal the leader of an election to any caller who knows its name.
    private static readonly string[] Open = ["/failover/elections/{name}/leader", "/failover/elections/{name}/is-leader"];

    private OperatorHost _host = null!;

    private static CancellationToken Cancelled => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _host = await Teams.StartAsync();
        _host.Operations.Record("one", "two", "three", "four", "five", "six");
        _host.Operations.Change(status => status with { RejectedRegistrations = [new("n1", Hidden, "its count differs")] });
        var problem = new KeySourceProblem { Member = "n1", Group = Hidden, Kind = KeySourceProblemKind.Emptied, Since = default };
        var stuck = new StuckService { Member = "n1", Election = Hidden, Service = "Relay", Term = 1, Since = default };
        _host.Operations.Change(status => status with { KeySourceProblems = [problem], StuckServices = [stuck] });
    }

    public ValueTask DisposeAsync() => _host.DisposeAsync();

    [Theory]
    [InlineData("/failover/status?summary=worst")]
    [InlineData("/failover/overview")]
    public async Task Warnings_about_failing_work_neither_name_nor_count_hidden_elections(string path)
    {
        var failure = new RepeatedFailure { Cause = VacancyCause.ServiceFailed, Member = "n1", Term = 6, At = DateTimeOffset.UnixEpoch };
        var loss = failure with { Cause = VacancyCause.LeaseExpired };
        _host.Operations.Change(status => status with
        {
            Elections =
            [
                .. Enumerable.Range(0, 5).Select(number => $"{Hidden}{number}").Append("orders")
                    .Select(name => status.Elections[0] with { Name = name, PeriodicFailure = failure, RepeatedLoss = loss }),
            ],
        });

        var (_, body) = await AskAsync("GET", path, Teams.Orders);

        Assert.Contains("1 election keeps losing its leader", body, StringComparison.Ordinal);
        Assert.Contains("The work of orders keeps failing", body, StringComparison.Ordinal);
        Assert.DoesNotContain(Hidden, body, StringComparison.Ordinal);
        Assert.DoesNotContain("more elections", body, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_team_sees_the_failing_key_source_of_its_own_group_only()
    {
        _host.Operations.Change(status => status with
        {
            Elections = [status.Elections[0] with { Name = "own~acme" }],
            KeySourceProblems = [.. status.KeySourceProblems, status.KeySourceProblems[0] with { Group = "own" }],
        });

        var (_, body) = await AskAsync("GET", "/failover/status", $"{Teams.Orders};sees=own~acme");

        var problem = Assert.Single(JsonElement.Parse(body).GetProperty("keySourceProblems").EnumerateArray());
        Assert.Equal("own", problem.GetProperty("group").GetString());
    }

    /// <summary>All routes of the table, so that the next one cannot be forgotten.</summary>
    [Fact]
    public async Task No_endpoint_reveals_a_hidden_election()
    {
        var about = new List<string>();
        foreach (var (method, pattern) in Routes())
        {
            if (pattern.Contains("{name}", StringComparison.Ordinal))
            {
                about.Add(pattern);
                await AssertUnknownAsync(method, pattern);
            }
            else if (method == "GET")
            {
                var (_, text) = await AskAsync(method, pattern, Teams.Orders);
                Assert.DoesNotContain($"\"{Hidden}\"", text, StringComparison.Ordinal);

                // An authorized caller does see it, so the test would detect a leak.
                if (Path.GetFileName(pattern) is "status" or "elections" or "members" or "audit" or "events")
                {
                    Assert.Contains($"\"{Hidden}\"", (await AskAsync(method, pattern, Teams.Platform)).Text, StringComparison.Ordinal);
                }
            }
        }

        Assert.Equal(18, about.Count);
        Assert.Empty(_host.Operations.Asked);

        async Task AssertUnknownAsync(string method, string pattern)
        {
            var isMember = pattern.StartsWith("/failover/members/", StringComparison.Ordinal);
            var (status, text) = await AskAsync(method, pattern.Replace("{name}", isMember ? "n2" : Hidden, StringComparison.Ordinal), Teams.Orders);
            if (isMember)
            {
                // It leads the hidden election.
                Assert.Equal(HttpStatusCode.Forbidden, status);
                Assert.DoesNotContain(Hidden, text, StringComparison.Ordinal);
                return;
            }

            var (unknown, words) = await AskAsync(method, pattern.Replace("{name}", "nothing", StringComparison.Ordinal), Teams.Orders);
            Assert.Equal((HttpStatusCode.NotFound, words.Replace("nothing", Hidden, StringComparison.Ordinal)), (unknown, text));
            Assert.Equal(unknown, status);
            Assert.Contains("there is orders", text, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Each_team_has_its_own_lists()
    {
        Assert.Equal(["orders"], await NamesAsync("elections", Teams.Orders));
        Assert.Equal(["orders", "elsewhere"], await NamesAsync("elections", Teams.Elsewhere));
        Assert.Equal([], await NamesAsync("elections", "name=new;role=operators"));

        var mine = await ReadAsync("status", Teams.Orders);
        var all = await ReadAsync("status", Teams.Platform);
        Assert.Equal(all.GetProperty("index").GetRawText(), mine.GetProperty("index").GetRawText());
        Assert.Equal(["n1", "n2"], mine.GetProperty("members").EnumerateArray().Select(member => member.GetProperty("name").GetString()));
        Assert.Equal(1, (await ReadAsync("requests", Teams.Orders)).GetArrayLength());
        Assert.Equal(0, (await ReadAsync("requests", "name=new;role=operators")).GetArrayLength());
    }

    [Fact]
    public async Task A_command_on_a_view_only_election_is_denied()
    {
        var (status, text) = await AskAsync("POST", "/failover/elections/orders/resume", Teams.Elsewhere);

        Assert.Equal(HttpStatusCode.Forbidden, status);
        Assert.Contains("but not operate it", text, StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.Forbidden, (await AskAsync("POST", "/failover/elections/orders/resume", Teams.Support)).Status);
        Assert.Empty(_host.Operations.Asked);

        Assert.Equal(HttpStatusCode.OK, (await AskAsync("POST", "/failover/elections/orders/resume", Teams.Orders)).Status);
        Assert.Equal(HttpStatusCode.OK, (await AskAsync("POST", "/failover/elections/elsewhere/resume", Teams.Elsewhere)).Status);
        Assert.Equal(["orders", "elsewhere"], _host.Operations.Commands.Select(command => command.About));
    }

    [Fact]
    public async Task A_drain_needs_permission_for_every_election_that_the_member_may_lead()
    {
        // n2 leads one of the two, and is a candidate of the other; n1 is neither.
        Assert.Equal(HttpStatusCode.Forbidden, (await DrainAsync("n2", Teams.Elsewhere)).Status);
        Assert.Equal(HttpStatusCode.Forbidden, (await DrainAsync("n2", Teams.Orders)).Status);
        Assert.Equal(HttpStatusCode.OK, (await DrainAsync("n2", Teams.Platform)).Status);
        Assert.Equal(HttpStatusCode.Forbidden, (await DrainAsync("n1", Teams.Orders)).Status);
        Assert.Equal(HttpStatusCode.OK, (await DrainAsync("n1", Teams.Platform)).Status);

        // A member that was just started may know of no election yet.
        _host.Operations.Change(status => status with { HasSession = false, Elections = [] });
        Assert.Equal(HttpStatusCode.ServiceUnavailable, (await DrainAsync("n2", Teams.Orders)).Status);

        Task<(HttpStatusCode Status, string Text)> DrainAsync(string member, string who) =>
            AskAsync("POST", $"/failover/members/{member}/drain", who);
    }

    [Fact]
    public async Task A_membership_change_needs_permission_for_every_election()
    {
        // n1 leads none, and is a candidate of none; but its vote counts for all.
        foreach (var who in new[] { Teams.Orders, Teams.Elsewhere })
        {
            var (status, text) = await AskAsync("POST", "/failover/members/n1/remove", who);
            Assert.Equal(HttpStatusCode.Forbidden, status);
            Assert.Contains("you may not operate all of them", text, StringComparison.Ordinal);
        }

        Assert.Equal(HttpStatusCode.OK, (await AskAsync("POST", "/failover/members/n1/remove", Teams.Platform)).Status);
        Assert.IsType<OperatorCommand.RemoveMember>(Assert.Single(_host.Operations.Asked));
    }

    [Fact]
    public async Task A_balance_moves_only_the_elections_that_the_caller_may_operate()
    {
        Assert.Equal(HttpStatusCode.OK, (await AskAsync("POST", "/failover/balance", Teams.Elsewhere)).Status);

        Assert.Equal(["elsewhere"], Assert.Single(_host.Operations.Balances).Elections!);
    }

    [Fact]
    public async Task The_filtered_audit_trail_has_full_pages()
    {
        Assert.Equal([1, 3, 5], await NumbersAsync("", Teams.Orders));
        Assert.Equal([1, 3], await NumbersAsync("?limit=2", Teams.Orders));
        Assert.Equal([5], await NumbersAsync("?limit=2&after=3", Teams.Orders));
        Assert.Equal([], await NumbersAsync($"?election={Hidden}", Teams.Orders));
        Assert.Equal([2, 4], await NumbersAsync($"?election={Hidden}&limit=2", Teams.Elsewhere));
        Assert.Equal([1, 2, 3, 4, 5, 6], await NumbersAsync("", Teams.Elsewhere));
    }

    [Fact]
    public async Task A_mistyped_name_reveals_no_hidden_election()
    {
        // The error for such a command lists all elections.
        _host.Operations.Change(status => status with { Elections = [status.Elections[0]] });

        Assert.Equal([1, 3, 5], await NumbersAsync("", Teams.Elsewhere));
    }

    [Theory]
    [InlineData("sees=jobs.0;sees=jobs.1;operates=jobs.0;operates=jobs.1", HttpStatusCode.OK)]
    [InlineData("sees=jobs.0;sees=jobs.1;operates=jobs.0", HttpStatusCode.Forbidden)]
    [InlineData("sees=jobs.0;operates=jobs.0", HttpStatusCode.Forbidden)]
    [InlineData("sees=orders;operates=orders", HttpStatusCode.NotFound)]
    public async Task Removing_a_partition_set_needs_permission_for_every_partition(string claims, HttpStatusCode expected)
    {
        var partitions = new PartitionSet("jobs", 2).Partitions;
        _host.Operations.Change(status => status with
        {
            Elections = [.. partitions.Select(partition => status.Elections[0] with { Name = partition.Election, Partition = partition })],
        });

        Assert.Equal(expected, (await AskAsync("POST", "/failover/elections/jobs/remove", $"name=jo;role=operators;{claims}")).Status);
    }

    [Theory]
    [InlineData("")]
    [InlineData("n2 leads orders now; the return handover failed: ")]
    public async Task A_command_that_races_with_a_removal_reveals_no_other_election(string prefix)
    {
        var message = $"{prefix}there is no election 'orders'; there are {Hidden}";
        _host.Operations.Answer = command => new OperatorResult(command.By.Key, OperatorOutcome.NotFound, message, "orders");

        var (status, text) = await AskAsync("POST", "/failover/elections/orders/resume", Teams.Orders);

        Assert.Equal(HttpStatusCode.NotFound, status);
        Assert.DoesNotContain(Hidden, text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("audit", Teams.Orders, false)]
    [InlineData("audit/decisions", Teams.Orders, false)]
    [InlineData("audit", Teams.Elsewhere, true)]
    public async Task Only_its_operator_reads_the_error_of_a_malformed_bulk_command(string route, string who, bool isShown)
    {
        const string Twice = $$"""{"expected": [{"election": "{{Hidden}}"}, {"election": "{{Hidden}}"}]}""";
        using var response = await _host.PostAsync("/failover/bulk/resume", Twice, (TestScheme.Header, Teams.Elsewhere));
        var note = Assert.Single(_host.Operations.Refusals);
        _host.Operations.Record("resume-refused");
        _host.Operations.ChangeNewest(
            record => record with { Election = note.Election, Refused = true, Actor = note.By.Actor, Reason = note.Message });

        var records = await ReadAsync(route, who);

        var refusal = Assert.Single(records.EnumerateArray(), record => record.GetProperty("number").GetInt64() == 7);
        Assert.Equal(isShown, refusal.GetRawText().Contains(Hidden, StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_team_sees_the_removal_of_its_election()
    {
        _host.Operations.Record("election-removed", "election-removed");
        _host.Operations.Change(status => status with { Elections = [] });

        Assert.Equal([7], await NumbersAsync("", Teams.Orders));
    }

    [Fact]
    public async Task An_event_stream_is_filtered_and_resumes_at_its_position()
    {
        using (var events = await EventReader.OpenAsync(_host, "?after=0", (TestScheme.Header, Teams.Orders)))
        {
            // The number of the last record counts those that were left out.
            Assert.Equal(["audit 1", "audit 3", "audit 5", "status 6"], await events.NextNamesAsync(4));
            _host.Operations.Record("seven", "eight");
            Assert.Equal(["audit 7", "status 8"], await events.NextNamesAsync(2));
        }

        _host.Operations.Record("nine");
        using var again = await EventReader.OpenAsync(_host, "", (TestScheme.Header, Teams.Orders), ("Last-Event-ID", "8"));
        Assert.Equal(["audit 9", "status 9"], await again.NextNamesAsync(2));
    }

    [Theory]
    [InlineData(Teams.Orders, false, true, false, "", "n1 n2")]
    [InlineData(Teams.Elsewhere, false, true, false, "orders", "n1 n2")]
    [InlineData(Teams.Platform, false, true, true, "", "")]
    [InlineData(Teams.Support, false, false, false, "", "")]
    public async Task Every_caller_can_read_their_permissions(
        string who, bool seesAll, bool operates, bool changesVoters, string exceptElections, string exceptMembers)
    {
        var permissions = await ReadAsync("permissions", who);

        Assert.Equal(changesVoters, permissions.GetProperty("changesVoters").GetBoolean());
        Assert.Equal(
            (seesAll, operates, exceptElections, exceptMembers),
            (permissions.GetProperty("seesAll").GetBoolean(), permissions.GetProperty("operates").GetBoolean(), List("exceptElections"), List("exceptMembers")));

        string List(string name) => string.Join(' ', permissions.GetProperty(name).EnumerateArray().Select(item => item.GetString()));
    }

    private IEnumerable<(string Method, string Pattern)> Routes() =>
        _host.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
            .Where(endpoint => endpoint.Order == 0 && !Open.Contains(endpoint.RoutePattern.RawText))
            .Select(endpoint => (endpoint.Metadata.GetMetadata<IHttpMethodMetadata>()!.HttpMethods[0], endpoint.RoutePattern.RawText!));

    private async Task<(HttpStatusCode Status, string Text)> AskAsync(string method, string path, string who)
    {
        using var response = method == "POST"
            ? await _host.PostAsync(path, """{ "reason": "why" }""", (TestScheme.Header, who), ("Idempotency-Key", "key"))
            : await _host.GetAsync(path.EndsWith("/events", StringComparison.Ordinal) ? path + "?after=0" : path, (TestScheme.Header, who));
        if (response.Content.Headers.ContentType?.MediaType != "text/event-stream")
        {
            return (response.StatusCode, await response.Content.ReadAsStringAsync(Cancelled));
        }

        using var reader = new StreamReader(await response.Content.ReadAsStreamAsync(Cancelled));
        var text = "";
        while (!text.Contains("event: status", StringComparison.Ordinal) || !text.EndsWith("\n\n", StringComparison.Ordinal))
        {
            text += await reader.ReadLineAsync(Cancelled) + "\n";
        }

        return (response.StatusCode, text);
    }

    private async Task<JsonElement> ReadAsync(string path, string who) =>
        await OperatorHost.ReadAsync(await _host.GetAsync("/failover/" + path, (TestScheme.Header, who)));

    private async Task<List<string>> NamesAsync(string path, string who) =>
        [.. (await ReadAsync(path, who)).EnumerateArray().Select(item => item.GetProperty("name").GetString()!)];

    private async Task<List<long>> NumbersAsync(string query, string who) =>
        [.. (await ReadAsync("audit" + query, who)).EnumerateArray().Select(item => item.GetProperty("number").GetInt64())];
}
