using System.Net;
using System.Text.Json;
using Failover.AspNetCore.Tests.Events;
using Failover.AspNetCore.Tests.Support;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Failover.AspNetCore.Tests.Queries;

/// <summary>The endpoints from which the dashboard reads one page at a time.</summary>
public sealed class OverviewTests : IAsyncLifetime
{
    private static readonly ElectionStatus Requested = Samples.Status.Elections[0];
    private static readonly ElectionStatus Led = Samples.Status.Elections[1];

    private OperatorHost _host = null!;

    public async ValueTask InitializeAsync()
    {
        _host = await OperatorHost.StartAsync();
        Show(
            Led with { Name = "audit" },
            Led with { Name = "billing", Pause = Requested.Pause },
            Led with { Name = "mail", Leader = null },
            Requested,
            Led with { Name = "shards.0", Partition = new PartitionInfo("shards", 0, 3) },
            Led with { Name = "shards.1", Partition = new PartitionInfo("shards", 1, 3) },
            Led with { Name = "shards.2", Partition = new PartitionInfo("shards", 2, 3), Leader = null });
    }

    public ValueTask DisposeAsync() => _host.DisposeAsync();

    [Theory]
    [InlineData("", "orders mail shards billing audit")]
    [InlineData("expand=shards", "orders mail shards shards.2 shards.0 shards.1 billing audit")]
    [InlineData("limit=2&offset=2", "shards billing")]
    [InlineData("limit=2&offset=40", "audit")]
    [InlineData("find=%20IL%20%20b", "billing")]
    [InlineData("find=shard", "shards")]
    [InlineData("find=s.1", "shards shards.1")]
    [InlineData("find=%3Cb%3E", "")]
    [InlineData("state=request", "orders")]
    [InlineData("state=No-Leader", "orders mail shards shards.2")]
    [InlineData("state=paused", "orders billing")]
    [InlineData("state=led&member=n2", "billing audit shards shards.0 shards.1")]
    [InlineData("member=n1", "orders")]
    [InlineData("member=n2&state=request", "orders")]
    [InlineData("name=*&member=n2&state=request", "")]
    [InlineData("name=*&member=N1&state=Awaiting-Approval", "orders")]
    [InlineData("state=vacant", "orders mail shards shards.2")]
    [InlineData("state=handover", "orders")]
    [InlineData("name=Shards", "shards")]
    [InlineData("name=shards.1,%20*il*", "mail billing shards shards.1")]
    [InlineData("name=audit&name=mail", "mail audit")]
    [InlineData("name=%20IL%20%20b", "billing")]
    [InlineData("name=%3Cb%3E*", "")]
    public async Task Rows_are_filtered_and_paged_worst_first(string query, string names)
    {
        var overview = await ReadAsync($"overview?{query}");

        Assert.Equal(names, NamesOf(overview));
        Assert.Equal((7, 4, 1), TotalsOf(overview));
    }

    [Fact]
    public async Task A_name_that_exists_is_not_searched_in_other_names()
    {
        Show(Led with { Name = "mail" }, Led with { Name = "mail-eu" });

        Assert.Equal("mail", NamesOf(await ReadAsync("overview?name=mail")));
    }

    [Fact]
    public async Task The_selection_lists_every_match_with_what_a_command_must_specify()
    {
        Show([.. Enumerable.Range(0, 1_500).Select(number => Requested with { Name = $"tenant~{number}", PolicyRevision = 4 }), Led]);

        var rows = await ReadAsync("overview/selection?name=tenant");

        Assert.Equal(1_500, rows.GetArrayLength());
        Assert.Equal(
            (7, 4, 2),
            (rows[0].GetProperty("term").GetInt32(), rows[0].GetProperty("policyRevision").GetInt32(),
                rows[0].GetProperty("request").GetProperty("revision").GetInt32()));
    }

    [Fact]
    public async Task A_last_leader_that_is_no_longer_a_member_is_named_and_shown_as_down()
    {
        var history = Requested.History[0] with { Leader = new("web1", 1) };
        Show(Led, Requested with { Cause = VacancyCause.CrashConfirmed, History = [history], Pause = null });

        var overview = await ReadAsync("overview");

        var line = Assert.Single(overview.GetProperty("vacancies").EnumerateArray());
        Assert.Equal("web1 crashed; 1 election awaits approval (1 of 2 approvals, by carol)", line.GetProperty("text").GetString());
        Assert.Equal("web1 crashed", overview.GetProperty("rows")[0].GetProperty("election").GetProperty("vacancy").GetString());
        var member = overview.GetProperty("members").EnumerateArray().Last();
        Assert.Equal(("web1", false), (NameOf(member.GetProperty("status")), member.GetProperty("isUp").GetBoolean()));
    }

    [Fact]
    public async Task A_last_leader_with_a_generated_name_is_not_shown_as_down()
    {
        var history = Requested.History[0] with { Leader = new("web-1-0a1b2c3d", 1) };
        Show(Led, Requested with { Cause = VacancyCause.CrashConfirmed, History = [history] });

        var overview = await ReadAsync("overview");

        Assert.Equal("web-1-0a1b2c3d", overview.GetProperty("vacancies")[0].GetProperty("member").GetString());
        Assert.DoesNotContain("web-1-0a1b2c3d", overview.GetProperty("members").GetRawText(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_set_has_a_policy_unless_its_elections_differ()
    {
        var stricter = Led.Policy with { Approvals = Led.Policy.Approvals + 1 };
        Show(
            Led with { Name = "device~a" },
            Led with { Name = "device~b" },
            Led with { Name = "tenant~a" },
            Led with { Name = "tenant~b", Policy = stricter });

        var rows = (await ReadAsync("overview")).GetProperty("rows");

        Assert.Equal(Led.Policy.Name, NameOf(rows[0].GetProperty("set").GetProperty("policy")));
        Assert.Equal(JsonValueKind.Null, rows[1].GetProperty("set").GetProperty("policy").ValueKind);
    }

    [Fact]
    public async Task A_drained_member_that_stopped_is_listed_only_if_it_can_return()
    {
        var stopped = new MemberStatus { Name = "web-1", ClusterAddress = "", IsJoined = true, Drained = new("alice", "deploy", "key") };
        Show(Led);
        _host.Operations.Change(status => status with { Members = [stopped, stopped with { Name = "web-1-0a1b2c3d" }] });

        var member = Assert.Single((await ReadAsync("overview")).GetProperty("members").EnumerateArray());

        Assert.Equal("web-1", NameOf(member.GetProperty("status")));
    }

    [Fact]
    public async Task An_election_group_is_one_row_apart_from_an_election_of_its_name()
    {
        Show(Led with { Name = "tenant" }, Led with { Name = "tenant~a" }, Led with { Name = "tenant~b", Leader = null });

        var rows = (await ReadAsync("overview?expand=tenant~*&details=tenant~a")).GetProperty("rows");

        var group = rows[0].GetProperty("set");
        Assert.Equal(("tenant~*", (2, 1, 0)), (group.GetProperty("name").GetString(), TotalsOf(group)));
        Assert.Equal(
            ["tenant~b", "tenant~a", "tenant"],
            rows.EnumerateArray().Skip(1).Select(row => row.GetProperty("election").GetProperty("name").GetString()));
    }

    [Fact]
    public async Task A_partition_set_is_one_row_with_its_totals_and_leaders()
    {
        var set = (await ReadAsync("overview?find=shards")).GetProperty("rows")[0].GetProperty("set");

        Assert.Equal((3, 2, 0), TotalsOf(set));
        Assert.Equal(("Vacant", """{"n2":2}"""), (set.GetProperty("condition").GetString(), set.GetProperty("leaders").GetRawText()));
    }

    [Theory]
    [InlineData("", "")]
    [InlineData("find=ord", "orders")]
    [InlineData("state=led&details=mail,removed", "mail")]
    public async Task Details_are_included_on_request_and_for_the_only_match(string query, string names) => Assert.Equal(
        names, string.Join(' ', (await ReadAsync($"overview?{query}")).GetProperty("details").EnumerateArray().Select(NameOf)));

    [Theory]
    [InlineData("state=broken", "state")]
    [InlineData("limit=0", "limit")]
    [InlineData("limit=1001", "limit")]
    [InlineData("offset=-1", "offset")]
    [InlineData("details=a%2Fb", "details")]
    [InlineData("expand=a,b,c,d,e,f,g,h,i,j,k,l,m,n,o,p,q,r,s,t,u,v,w,x,y,z", "expand")]
    [InlineData("page=2", "page")]
    public async Task A_malformed_parameter_is_named(string query, string field)
    {
        var problem = await OperatorHost.ReadProblemAsync(await _host.GetAsync($"/failover/overview?{query}"), HttpStatusCode.BadRequest);

        Assert.Equal(field, problem.GetProperty("field").GetString());
    }

    [Fact]
    public async Task An_unchanged_overview_is_revalidated_and_still_reports_the_lease()
    {
        using var first = await _host.GetAsync("/failover/overview");
        var known = ("If-None-Match", $"W/{first.Headers.ETag}");
        _host.Operations.Change(status => status with { LeaseRemainingMs = 700, Index = status.Index + 1 });

        using var unchanged = await _host.GetAsync("/failover/overview", known);
        Show(Led);
        using var changed = await _host.GetAsync("/failover/overview", known);

        Assert.Equal((HttpStatusCode.NotModified, HttpStatusCode.OK), (unchanged.StatusCode, changed.StatusCode));
        Assert.Equal("700", Assert.Single(unchanged.Headers.GetValues("Failover-Lease-Remaining-Ms")));
    }

    [Theory]
    [InlineData("", "/failover/overview?name=a/b", "/failover/")]
    [InlineData("", "/failover/overview/", "/failover/")]
    [InlineData("/my café", "/failover/overview", "/my%20caf%C3%A9/failover/")]
    public async Task The_overview_reports_the_path_of_the_dashboard(string pathBase, string request, string expected)
    {
        await using var host = await OperatorHost.StartAsync(routes: app => app.Use((context, next) =>
        {
            context.Request.PathBase = new PathString(pathBase);
            return next(context);
        }));

        using var response = await host.GetAsync(request);

        using var overview = JsonDocument.Parse(await response.Content.ReadAsStringAsync(TestContext.Current.CancellationToken));
        Assert.Equal(expected, overview.RootElement.GetProperty("dashboardPath").GetString());
    }

    [Fact]
    public async Task The_size_does_not_grow_with_the_number_of_elections()
    {
        Show([.. Enumerable.Range(10_000, 10_000).Select(number => Led with { Name = $"job-{number}" })]);

        var overview = await ReadAsync("overview");

        Assert.Equal(10_000, overview.GetProperty("matches").GetInt32());
        Assert.InRange(overview.GetRawText().Length, 1, 20_000);
    }

    [Fact]
    public async Task Without_a_majority_nothing_is_led_and_the_lost_voters_are_down()
    {
        _host.Operations.Change(status => status with
        {
            HasSession = false,
            Outage = "No majority.",
            UnreachableVoters = ["n2", "n4", "n5"],
            Members = [.. Enumerable.Range(1, 6).Select(number => status.Members[1] with { Name = $"n{number}", IsJoined = number == 6 })],
        });

        var overview = await ReadAsync("overview?state=led");

        Assert.Equal("", NamesOf(overview));
        Assert.Equal((7, 0, 0), TotalsOf(overview));
        Assert.Equal(
            ["true", "false", "true", "false", "false", "null"],
            overview.GetProperty("members").EnumerateArray().Select(member => member.GetProperty("isUp").GetRawText()));
    }

    [Fact]
    public async Task A_team_sees_and_counts_only_its_own_elections()
    {
        await using var host = await Teams.StartAsync();
        host.Operations.Record("promoted", "promoted");

        string[] paths = ["overview?details=elsewhere", "overview/selection", "overview/audit", "overview/audit?election=elsewhere"];
        foreach (var path in paths)
        {
            var response = await OperatorHost.ReadAsync(await host.GetAsync($"/failover/{path}", (TestScheme.Header, Teams.Orders)));
            Assert.DoesNotContain("elsewhere", response.GetRawText(), StringComparison.Ordinal);
        }

        var overview = await OperatorHost.ReadAsync(await host.GetAsync("/failover/overview", (TestScheme.Header, Teams.Orders)));
        Assert.Equal((1, 0, 1), TotalsOf(overview));
    }

    [Fact]
    public async Task The_audit_trail_is_paged_newest_first_and_reworded_alongside_the_record()
    {
        _host.Operations.Record("promoted", "vacated", "session-closed");
        _host.Operations.ChangeNewest(record => record with { Reason = "it said goodbye" });
        _host.Operations.Record("promoted");

        var lines = await ReadAsync("overview/audit?before=4&limit=2");

        Assert.Equal([3, 2], lines.EnumerateArray().Select(line => line.GetProperty("record").GetProperty("number").GetInt32()));
        Assert.Equal("it said goodbye", lines[0].GetProperty("record").GetProperty("reason").GetString());
        Assert.Equal("the member shut down", lines[0].GetProperty("explanation").GetString());
    }

    [Theory]
    [InlineData(null, "only an operator approves")]
    [InlineData("display", "only an operator can approve")]
    public async Task A_result_is_reworded_only_on_request(string? wording, string message)
    {
        _host.Operations.Answer = command => new OperatorResult(command.By.Key, OperatorOutcome.Done, "only an operator approves");

        var result = await OperatorHost.ReadAsync(
            await _host.PostAsync("/failover/elections/orders/resume", "{}", ("Failover-Wording", wording)));

        Assert.Equal(message, result.GetProperty("message").GetString());
    }

    [Fact]
    public async Task A_stream_of_changes_carries_neither_status_nor_records()
    {
        using var events = await EventReader.OpenAsync(_host, "?only=changes");
        Assert.Equal(["change 0"], await events.NextNamesAsync(1));

        _host.Operations.Record("promoted");

        var change = (await events.NextAsync())!;
        Assert.Equal(("change", "100"), (change["event"], change["data"]));
    }

    [Fact]
    public async Task Rejected_registrations_and_names_that_differ_only_in_case_are_warnings()
    {
        Assert.Empty((await ReadAsync("overview")).GetProperty("registrationWarnings").EnumerateArray());
        Show(Led with { Name = "Shards" }, Led with { Name = "shards.0", Partition = new PartitionInfo("shards", 0, 1) });
        _host.Operations.Change(status => status with { RejectedRegistrations = [new("w1", "Mail", "rename it")] });

        Assert.Collection(
            (await ReadAsync("overview")).GetProperty("registrationWarnings").EnumerateArray().Select(warning => warning.GetString()),
            first => Assert.Equal("w1 is not a candidate of Mail: rename it.", first),
            second => Assert.StartsWith("The names Shards and shards differ only in case", second, StringComparison.Ordinal));
    }

    private void Show(params ElectionStatus[] elections) => _host.Operations.Change(status => status with { Elections = elections });

    private async Task<JsonElement> ReadAsync(string path) => await OperatorHost.ReadAsync(await _host.GetAsync($"/failover/{path}"));

    private static string? NameOf(JsonElement named) => named.GetProperty("name").GetString();

    private static string NamesOf(JsonElement overview) => string.Join(' ', overview.GetProperty("rows").EnumerateArray()
        .Select(row => NameOf(row.EnumerateObject().Single(part => part.Value.ValueKind == JsonValueKind.Object).Value)));

    private static (int Elections, int Led, int Requests) TotalsOf(JsonElement owner)
    {
        var totals = owner.GetProperty("totals");
        return (Read("elections"), Read("led"), Read("requests"));

        int Read(string name) => totals.GetProperty(name).GetInt32();
    }
}
