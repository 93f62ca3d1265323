using System.Net;
using System.Text.Json;
using Failover.AspNetCore.Tests.Support;
using Failover.Sessions;

namespace Failover.AspNetCore.Tests.Access;

/// <summary>Commands that reach beyond one team's elections. Member n2 leads both "orders" and "elsewhere".</summary>
public sealed class TeamSeparationTests : IAsyncLifetime
{
    private const string NoTeam = "name=nora;role=operators";

    private OperatorHost _host = null!;

    public async ValueTask InitializeAsync()
    {
        _host = await Teams.StartAsync();
        var elsewhere = Samples.Status.Elections[1];
        var term = new TermRecord(3, new SessionId("n2", 3), VacancyCause.FirstElection, elsewhere.Since);
        SetElections(elsewhere with { Name = "orders", History = [term] }, elsewhere with { History = [term] });
    }

    public ValueTask DisposeAsync() => _host.DisposeAsync();

    [Theory]
    [InlineData("true")]
    [InlineData("false")]
    public async Task Deposing_needs_the_right_to_every_election_that_the_member_leads(string dryRun)
    {
        var problem = await OperatorHost.ReadProblemAsync(await ForceAsync(Teams.Orders, dryRun), HttpStatusCode.Forbidden);

        Assert.DoesNotContain("elsewhere", problem.GetRawText(), StringComparison.Ordinal);
        Assert.Empty(_host.Operations.Asked);

        await OperatorHost.ReadAsync(await ForceAsync(Teams.Platform, dryRun));
        Assert.Null(Assert.IsType<OperatorCommand.PromoteMember>(Assert.Single(_host.Operations.Asked)).AuthorizedAtAuditCount);
    }

    [Fact]
    public async Task A_team_deposes_a_member_that_leads_only_its_elections_as_of_the_checked_state()
    {
        var elections = _host.Operations.Status.Elections;
        SetElections(elections[0], elections[1] with { Leader = null });
        _host.Operations.Record("one", "two");

        await OperatorHost.ReadAsync(await ForceAsync(Teams.Orders));

        Assert.Equal(2, Assert.IsType<OperatorCommand.PromoteMember>(Assert.Single(_host.Operations.Asked)).AuthorizedAtAuditCount);
    }

    [Fact]
    public async Task A_member_without_a_session_does_not_authorize_a_deposal()
    {
        _host.Operations.Change(status => status with { HasSession = false });

        await OperatorHost.ReadProblemAsync(await ForceAsync(Teams.Orders), HttpStatusCode.ServiceUnavailable);
    }

    [Theory]
    [InlineData(NoTeam, HttpStatusCode.Forbidden)]
    [InlineData(Teams.Orders, HttpStatusCode.Forbidden)]
    [InlineData("name=carol;role=operators", HttpStatusCode.Forbidden)]
    [InlineData("name=carol;role=operators;sees=orders;operates=orders", HttpStatusCode.OK)]
    [InlineData(Teams.Platform, HttpStatusCode.OK)]
    public async Task A_member_without_known_elections_is_undrained_by_its_drainer_or_an_operator_of_all(string who, HttpStatusCode expected)
    {
        // Carol has drained n1, which is a candidate of no election.
        using var response = await _host.PostAsync("/failover/members/n1/undrain", "{}", (TestScheme.Header, who));

        Assert.Equal(expected, response.StatusCode);
    }

    [Fact]
    public async Task A_cluster_without_elections_grants_no_membership_changes()
    {
        SetElections();

        using var response = await _host.PostAsync("/failover/members/n1/remove", """{ "reason": "why" }""", (TestScheme.Header, NoTeam));

        Assert.Equal(HttpStatusCode.Forbidden, response.StatusCode);
    }

    [Theory]
    [InlineData("audit")]
    [InlineData("audit?election=orders")]
    [InlineData("audit/decisions?election=orders")]
    public async Task A_team_sees_who_deposed_its_leader_but_not_the_hidden_election(string path)
    {
        RecordDeposal("n2#3");

        var record = Assert.Single((await ReadAsync(path, Teams.Orders)).EnumerateArray());

        Assert.Equal(("paul", null), (record.GetProperty("actor").GetString(), record.GetProperty("election").GetString()));
        Assert.Equal("elsewhere", (await ReadAsync(path, Teams.Platform))[0].GetProperty("election").GetString());
        Assert.Equal(0, (await ReadAsync("audit?election=elsewhere", Teams.Orders)).GetArrayLength());
    }

    [Fact]
    public async Task The_records_of_an_election_omit_the_deposal_of_an_unrelated_member()
    {
        RecordDeposal("n1#2");

        Assert.Equal(0, (await ReadAsync("audit?election=orders", Teams.Platform)).GetArrayLength());
    }

    private void RecordDeposal(string session)
    {
        _host.Operations.Record("deposed");
        _host.Operations.ChangeNewest(record => record with { Election = "elsewhere", Member = session, Actor = "paul" });
    }

    private void SetElections(params ElectionStatus[] elections) => _host.Operations.Change(status => status with { Elections = elections });

    private Task<HttpResponseMessage> ForceAsync(string who, string dryRun = "false") => _host.PostAsync(
        "/failover/elections/orders/promote",
        $$"""{ "candidate": "n1", "expectedTerm": 3, "force": true, "reason": "it hangs", "dryRun": {{dryRun}} }""",
        (TestScheme.Header, who));

    private async Task<JsonElement> ReadAsync(string path, string who) =>
        await OperatorHost.ReadAsync(await _host.GetAsync("/failover/" + path, (TestScheme.Header, who)));
}
