using System.Net;
using Failover.AspNetCore.Tests.Guides;
using Failover.AspNetCore.Tests.Support;
using Microsoft.AspNetCore.Authorization;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.AspNetCore.Tests.Queries;

public sealed class GroupKeyTests
{
    private const string LongKey = "A KEY THAT IS TOO LONG TO BE STORED IN A NAME";

    private const string LongList = "ONE KEY, WHICH HAS COMMAS,  AND IS TOO LONG TO BE STORED";

    private static readonly string[] Keys =
        ["acme", "Acme", "cus_NffrFeUfNV2Hib", "*", "a/b c", LongKey, "Globex, Inc.", "Orders, Ltd.", "orders, orders desk", LongList];

    [Theory]
    [InlineData("acme", 1)]
    [InlineData("Acme", 2)]
    [InlineData("*", 4)]
    [InlineData("a/b c", 5)]
    [InlineData(LongKey, 6)]
    public async Task The_leader_endpoint_accepts_a_key(string key, long term)
    {
        await using var host = await StartAsync();

        var leader = await OperatorHost.ReadAsync(
            await host.GetAsync($"/failover/elections/tenant/leader?key={Uri.EscapeDataString(key)}"));

        Assert.Equal(term, leader.GetProperty("term").GetInt64());
    }

    [Theory]
    [InlineData("elsewhere", 3)]
    [InlineData("tenant~acme", 1)]
    public async Task The_name_of_an_election_takes_precedence_over_a_key(string name, long term)
    {
        await using var host = await StartAsync();

        var leader = await OperatorHost.ReadAsync(await host.GetAsync($"/failover/elections/{name}/leader?key=Acme"));

        Assert.Equal(term, leader.GetProperty("term").GetInt64());
    }

    [Theory]
    [InlineData("tenant~Acme", 404, "the election of that key has the name 'tenant~_41cme'")]
    [InlineData("cus_NffrFeUfNV2Hib/explain", 404, "has the name 'tenant~cus_5f_4effr_46e_55f_4e_562_48ib'")]
    [InlineData("tenant~Zo%C3%AB", 400, "has the name 'tenant~_5ao_c3_ab'")]
    [InlineData("tenat~acme", 404, "the group 'tenat' is misspelt, or no member has joined any of its keys (known groups: tenant)")]
    [InlineData("tenant", 404, "'tenant' is an election group")]
    [InlineData("tenat", 404, "there are orders, elsewhere, tenant~*")]
    [InlineData("tenant~Acme/leader", 404, "has the name 'tenant~_41cme'")]
    [InlineData("tenat/leader?key=Acme", 404, "no election 'tenat[\"Acme\"]'; check the spelling of the group 'tenat'")]
    [InlineData("tenant/leader?key=ACME", 404, "no election 'tenant[\"ACME\"]'")]
    [InlineData("tenant/leader?key=", 400, "1 to 1024 characters")]
    [InlineData("tenant/is-leader?key=a&key=b", 400, "must be given once")]
    [InlineData("tenant/is-leader?key=Acme", 503, "not the leader of 'tenant[\"Acme\"]'")]
    public async Task An_error_names_its_cause(string path, int status, string expected)
    {
        await using var host = await StartAsync();

        var problem = await OperatorHost.ReadProblemAsync(await host.GetAsync($"/failover/elections/{path}"), (HttpStatusCode)status);

        Assert.Contains(expected, problem.GetProperty("detail").GetString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("cus_NffrFeUfNV2Hib", "cus_NffrFeUfNV2Hib")]
    [InlineData("nffr", "cus_NffrFeUfNV2Hib")]
    [InlineData("ACME", "acme", "Acme")]
    [InlineData("tenant[\"Acme\"]", "Acme")]
    [InlineData("tenant[\"*\"]", "*")]
    [InlineData("a/b c", "a/b c")]
    [InlineData(LongKey, LongKey)]
    [InlineData("tenant~Acme", "Acme")]
    [InlineData("tenant~ACME")]
    [InlineData("Globex, Inc.", "Globex, Inc.")]
    [InlineData("globex,", "Globex, Inc.")]
    [InlineData("tenant[\"Globex, Inc.\"]", "Globex, Inc.")]
    [InlineData("tenant~Globex, Inc.", "Globex, Inc.")]
    [InlineData(LongList, LongList)]
    [InlineData($"{LongKey}, ", LongKey)]
    [InlineData("globex, ,", "Globex, Inc.")]
    [InlineData("tenant~acme, tenant~_41cme", "acme", "Acme")]
    public async Task The_search_finds_keys(string text, params string[] keys)
    {
        await using var host = await StartAsync();

        var found = await NamesAsync(host, $"overview/selection?name={Uri.EscapeDataString(text)}", OperatorHost.Operator);

        Assert.Equal(keys.Select(NameOf), found);
    }

    /// <summary>A command applies to everything that the search shows.</summary>
    [Fact]
    public async Task A_list_of_existing_names_selects_no_key_that_contains_its_text()
    {
        await using var host = await StartAsync();

        Assert.Equal(["orders"], await NamesAsync(host, "overview/selection?name=orders,%20ORDERS", OperatorHost.Operator));
    }

    [Fact]
    public async Task A_key_with_a_comma_is_found_although_a_part_of_it_names_an_election()
    {
        await using var host = await StartAsync();

        var found = await NamesAsync(host, "overview/selection?name=Orders,%20Ltd.", OperatorHost.Operator);

        Assert.Equal(["orders", NameOf("Orders, Ltd.")], found);
    }

    [Fact]
    public async Task The_documented_rule_for_a_team_covers_its_group()
    {
        await using var host = await StartAsync(new OperatorsHttpSnippets.OwnTeam());

        Assert.Equal(Keys.Select(NameOf), await NamesAsync(host, "elections", "name=tom;team=tenant"));
        Assert.Equal(["orders"], await NamesAsync(host, "elections", "name=olga;team=orders"));
    }

    [Fact]
    public async Task The_documented_rule_for_a_key_covers_only_that_key_and_hints_at_no_other()
    {
        (string, string?) ann = (TestScheme.Header, $"name=ann;tenant=Acme;tenant={LongKey}");
        await using var host = await StartAsync(new OperatorsHttpSnippets.OwnTenant());

        Assert.Equal([NameOf("Acme")], await NamesAsync(host, "elections", ann.Item2!));
        await OperatorHost.ReadAsync(await host.PostAsync($"/failover/elections/{NameOf("Acme")}/resume", "{}", ann));
        await OperatorHost.ReadProblemAsync(
            await host.PostAsync("/failover/elections/tenant~acme/resume", "{}", ann), HttpStatusCode.NotFound);
        var hidden = await OperatorHost.ReadProblemAsync(
            await host.GetAsync("/failover/elections/tenant~cus_NffrFeUfNV2Hib", ann), HttpStatusCode.NotFound);
        Assert.EndsWith("there is tenant~*", hidden.GetProperty("detail").GetString(), StringComparison.Ordinal);
    }

    private static string NameOf(string key) => new ElectionKey("tenant", key).Election;

    private static async Task<string?[]> NamesAsync(OperatorHost host, string route, string caller)
    {
        var elections = await OperatorHost.ReadAsync(await host.GetAsync($"/failover/{route}", (TestScheme.Header, caller)));
        return [.. elections.EnumerateArray().Select(election => election.GetProperty("name").GetString())];
    }

    private static async Task<OperatorHost> StartAsync(IAuthorizationRequirement? rule = null)
    {
        var host = await OperatorHost.StartAsync(services: services =>
        {
            if (rule is not null)
            {
                services.AddAuthorizationBuilder()
                    .AddPolicy(FailoverPolicies.View, policy => policy.AddRequirements(rule))
                    .AddPolicy(FailoverPolicies.Operate, policy => policy.AddRequirements(rule));
            }
        });
        var tenants = Keys.Select((key, index) => Samples.Status.Elections[1] with { Name = NameOf(key), Term = index + 1 });
        host.Operations.Change(status => status with { Elections = [.. status.Elections, .. tenants] });
        return host;
    }
}
