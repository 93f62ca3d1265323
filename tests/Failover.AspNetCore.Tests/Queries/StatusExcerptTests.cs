using System.Net;
using System.Text.Json;
using Failover.AspNetCore.Tests.Support;
using Failover.Serialization;
using Failover.Sessions;

namespace Failover.AspNetCore.Tests.Queries;

public sealed class StatusExcerptTests : IAsyncLifetime
{
    private OperatorHost _host = null!;

    public async ValueTask InitializeAsync()
    {
        _host = await OperatorHost.StartAsync();
        var vacant = Samples.Status.Elections[0];
        var led = Samples.Status.Elections[1] with { Candidates = vacant.Candidates, History = [.. vacant.History, .. vacant.History] };
        var tenants = Enumerable.Range(0, 200).Select(index => led with { Name = new ElectionKey("tenant", $"C{index}").Election });
        var orphan = vacant with { Name = "orphan", History = [vacant.History[0] with { Leader = new SessionId("gone", 1) }] };
        _host.Operations.Change(status => status with { Elections = [.. status.Elections, orphan, .. tenants] });
    }

    public ValueTask DisposeAsync() => _host.DisposeAsync();

    [Theory]
    [InlineData("tenant~_437", "", "")]
    [InlineData("ORDERS,tenant~_4319?", "", "")]
    [InlineData("tenant", "", "vacant")]
    [InlineData("tenant,orders", "n1", "")]
    [InlineData("orders", "gone", "")]
    [InlineData("", "nobody", "")]
    [InlineData("tenant~_437,tenat", "", "vacant")]
    [InlineData("tenant~C7", "", "")]
    public async Task A_selector_has_the_same_outcome_on_the_excerpt_as_on_the_whole_status(string names, string member, string state)
    {
        var selector = new ElectionSelector
        {
            Names = names == "" ? [] : [names],
            Member = member == "" ? null : member,
            State = state == "" ? null : state,
        };

        var excerpt = await ReadAsync($"name={Uri.EscapeDataString(names)}&member={member}&state={state}&history=1");

        Assert.Equal(OutcomeOf(selector, _host.Operations.Status), OutcomeOf(selector, excerpt));
        Assert.InRange(excerpt.Elections.Count, 1, 12);
    }

    [Fact]
    public async Task An_unknown_name_returns_the_elections_to_suggest() => Assert.Equal(
        ["orders", "elsewhere", "orphan", "tenant~_430", "tenant~_437"],
        (await ReadAsync("name=tenant~C7")).Elections.Select(election => election.Name));

    [Fact]
    public async Task Details_are_omitted_only_on_request()
    {
        var (whole, brief, none) = (await ReadAsync(""), await ReadAsync("history=1&candidates=vacant"), await ReadAsync("limit=0"));

        Assert.Equal((2, 1), (whole.Elections[^1].History.Count, whole.Elections[^1].Candidates.Count));
        Assert.Equal((1, 0), (brief.Elections[^1].History.Count, brief.Elections[^1].Candidates.Count));
        Assert.Single(brief.Elections[0].Candidates);
        Assert.Equal((0, 2), (none.Elections.Count, none.Members.Count));
    }

    [Theory]
    [InlineData("state=asleep", "state")]
    [InlineData("limit=-1", "limit")]
    [InlineData("history=many", "history")]
    [InlineData("candidates=none", "candidates")]
    public async Task A_malformed_parameter_is_named(string query, string field)
    {
        var problem = await OperatorHost.ReadProblemAsync(await _host.GetAsync($"/failover/status?{query}"), HttpStatusCode.BadRequest);

        Assert.Equal(field, problem.GetProperty("field").GetString());
    }

    [Fact]
    public async Task Suggestions_include_no_hidden_election()
    {
        await using var host = await Teams.StartAsync();

        var status = await OperatorHost.ReadAsync(await host.GetAsync("/failover/status?name=x", (TestScheme.Header, Teams.Orders)));

        Assert.Equal("orders", Assert.Single(status.GetProperty("elections").EnumerateArray()).GetProperty("name").GetString());
    }

    private static string OutcomeOf(ElectionSelector selector, ClusterStatus status)
    {
        try
        {
            return string.Join(' ', selector.Select(status).Select(election => election.Name));
        }
        catch (ElectionSelectorException error)
        {
            return error.Message;
        }
    }

    private async Task<ClusterStatus> ReadAsync(string query) =>
        (await OperatorHost.ReadAsync(await _host.GetAsync($"/failover/status?{query}"))).Deserialize(FailoverJson.Default.ClusterStatus)!;
}
