using System.Net;
using System.Text.Json;
using Failover.AspNetCore.Tests.Support;
using Failover.Serialization;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Failover.AspNetCore.Tests.Commands;

/// <summary>Selected elections. <c>orders</c> is vacant, paused and has a request; <c>elsewhere</c> is led.</summary>
public sealed class BulkCommandTests
{
    private const string All = """ "select": {"name": ["*"]}, "reason": "why" """;

    private static CancellationToken Cancelled => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("approve", "", "Approve", "orders")]
    [InlineData("reject", "", "Reject", "orders")]
    [InlineData("promote", """, "candidate": "n2" """, "PromoteMember", "orders")]
    [InlineData("hand-over", "", "HandOverLeadership", "elsewhere")]
    [InlineData("drill", "", "HandOverLeadership", "elsewhere")]
    [InlineData("resign", "", "ResignLeader", "elsewhere")]
    [InlineData("pause", """, "durationMs": 5000""", "PauseElection", "elsewhere")]
    [InlineData("resume", "", "ResumeElection", "orders")]
    [InlineData("policy", """, "followsSettings": true""", "SetPolicy", "elsewhere orders")]
    [InlineData("remove", "", "RemoveElection", "elsewhere orders")]
    public async Task Each_command_runs_where_it_applies_and_skips_the_rest(string verb, string fields, string command, string elections)
    {
        await using var host = await OperatorHost.StartAsync();

        var result = await BulkAsync(host, verb, $"{{{All}{fields}}}");

        Assert.True(result.Done);
        Assert.Equal(elections.Split(' '), result.Results.Select(item => item.Election).Order());
        Assert.Equal(Samples.Status.Elections.Select(election => election.Name).Except(elections.Split(' ')), result.Skipped);
        Assert.Equal(elections.Split(' '), Executed(host).Select(item => item.About).Order());
        Assert.All(Executed(host), item => Assert.Equal((command, "alice", "why"), (item.GetType().Name, item.By.Actor, item.By.Reason)));
    }

    [Fact]
    public async Task Thousands_of_reviewed_requests_are_pinned_and_a_retry_has_the_same_keys()
    {
        await using var host = await OperatorHost.StartAsync();
        var names = AddElections(host, 3_000);
        var body = JsonSerializer.Serialize(new { expected = names.Select(name => new { election = name, request = 4, revision = 1 }) });
        host.Operations.Answer = command => new(command.By.Key, command.About == "e7" ? OperatorOutcome.Stale : OperatorOutcome.Done, "so");

        var first = await BulkAsync(host, "approve", body, ("Idempotency-Key", "once"));
        var retry = await BulkAsync(host, "approve", body, ("Idempotency-Key", "once"));

        Assert.Equal(names, first.Results.Select(result => result.Election));
        Assert.Equal("e7", Assert.Single(first.Results, result => !result.Done).Election);
        Assert.Equal(first.Results, retry.Results);
        Assert.Equal(names.Length, Executed(host).Distinct().Count());
        Assert.Equal(names.Length, first.Results.DistinctBy(result => result.Key).Count());
        Assert.All(Executed(host), command => Assert.True(command is OperatorCommand.Approve { Request: 4, Revision: 1 }));
    }

    [Theory]
    [InlineData("resume", "{}", 400, "select")]
    [InlineData("resume", """{"select": {}}""", 400, "select")]
    [InlineData("resume", """{"select": {"name": []}}""", 400, "select")]
    [InlineData("resume", """{"select": {"name": [""], "state": "paused"}}""", 400, "name")]
    [InlineData("resume", """{"select": {"name": "orders"}}""", 400, "select.name")]
    [InlineData("resume", """{"select": {"names": ["orders"]}}""", 400, "select.names")]
    [InlineData("resume", """{"select": {"state": "down"}}""", 400, "state")]
    [InlineData("resume", """{"select": {"name": ["orders", "ordres"]}}""", 404, "name")]
    [InlineData("resume", """{"select": {"member": "n9"}}""", 404, "member")]
    [InlineData("resume", """{"select": {"name": ["*"]}, "expected": []}""", 400, "select")]
    [InlineData("resume", """{"expected": [null]}""", 400, "expected[0]")]
    [InlineData("resume", """{"expected": [{"election": "orders", "term": 7}]}""", 400, "expected[0].term")]
    [InlineData("resume", """{"expected": [{"election": "orders"}, {"election": "orders"}]}""", 400, "expected[1].election")]
    [InlineData("approve", """{"expected": [{"election": "orders", "request": 5}]}""", 400, "expected[0].revision")]
    [InlineData("approve", """{"expected": [{"election": "orders", "request": "5", "revision": 1}]}""", 400, "expected[0].request")]
    [InlineData("approve", """{"select": {"name": ["*"]}, "force": true}""", 400, "reason")]
    [InlineData("pause", """{"select": {"state": "paused"}}""", 400, "reason")]
    [InlineData("policy", $"{{{All}}}", 400, "policy")]
    [InlineData("policy", $$"""{{{All}}, "policy": {"approvals": 2} }""", 400, "policy.name")]
    public async Task A_mistake_is_rejected_by_field_and_executes_nothing(string verb, string body, int status, string field)
    {
        await using var host = await OperatorHost.StartAsync();

        var problem = await OperatorHost.ReadProblemAsync(await host.PostAsync($"/failover/bulk/{verb}", body), (HttpStatusCode)status);

        Assert.Equal(field, problem.GetProperty("field").GetString());
        Assert.Empty(host.Operations.Commands);
    }

    [Fact]
    public async Task Each_election_is_authorized_and_a_hidden_one_looks_unknown()
    {
        await using var host = await Teams.StartAsync();
        var (olga, elsa) = ((TestScheme.Header, Teams.Orders), (TestScheme.Header, Teams.Elsewhere));

        var partial = await BulkAsync(host, "remove", $"{{{All}}}", elsa);
        Assert.Equal(("elsewhere", "orders"), (Assert.Single(partial.Results).Election, Assert.Single(partial.Denied)));
        await OperatorHost.ReadProblemAsync(await host.PostAsync("/failover/bulk/resume", $"{{{All}}}", elsa), HttpStatusCode.Forbidden);
        Assert.Equal("elsewhere", Assert.Single(Executed(host)).About);

        var own = await BulkAsync(host, "resume", $"{{{All}}}", olga);
        Assert.Equal(("orders", 0, 0), (Assert.Single(own.Results).Election, own.Skipped.Count, own.Denied.Count));
        foreach (var body in new[] { """{"select": {"name": ["?"]}}""", """{"expected": [{"election": "?"}]}""" })
        {
            Assert.Equal(await ReadTextAsync(body, "missing"), await ReadTextAsync(body, "elsewhere"));
        }

        async Task<string> ReadTextAsync(string body, string name)
        {
            using var response = await host.PostAsync(
                "/failover/bulk/resume", body.Replace("?", name, StringComparison.Ordinal), olga, ("Idempotency-Key", "key"));
            var text = await response.Content.ReadAsStringAsync(Cancelled);
            Assert.Contains("NotFound", text, StringComparison.Ordinal);
            return $"{response.StatusCode} {text.Replace(name, "?", StringComparison.Ordinal)}";
        }
    }

    [Fact]
    public async Task Limits_count_the_elections()
    {
        await using var host = await OperatorHost.StartAsync(options => options.MaxCommandsPerMinute = 10);
        AddElections(host, BulkResult.MaxElections + 1);

        var tooMany = await OperatorHost.ReadProblemAsync(
            await host.PostAsync("/failover/bulk/resume", $"{{{All}}}"), HttpStatusCode.BadRequest);
        var tooLarge = await host.PostAsync("/failover/bulk/resume", new string(' ', (2 << 20) + 1), ("Expect", "100-continue"));
        await OperatorHost.ReadProblemAsync(tooLarge, HttpStatusCode.RequestEntityTooLarge);
        var overRate = await host.PostAsync("/failover/bulk/resume", """{"select": {"name": ["e????"]}}""");

        Assert.Contains("the limit is 10000", tooMany.GetProperty("detail").GetString(), StringComparison.Ordinal);
        await OperatorHost.ReadProblemAsync(overRate, HttpStatusCode.TooManyRequests);
        Assert.Empty(host.Operations.Commands);
    }

    [Fact]
    public async Task A_member_without_a_session_selects_nothing()
    {
        await using var host = await OperatorHost.StartAsync();
        host.Operations.Change(status => status with { HasSession = false, Elections = [] });
        IFailoverOperations operations = host.Operations;

        await OperatorHost.ReadProblemAsync(await host.PostAsync("/failover/bulk/resume", $"{{{All}}}"), HttpStatusCode.ServiceUnavailable);
        await Assert.ThrowsAsync<FailoverException>(() => operations.ExecuteEachAsync(ElectionSelector.All, _ => null, Cancelled));
    }

    [Fact]
    public async Task The_remaining_commands_are_not_sent_once_the_coordinator_is_unavailable()
    {
        await using var host = await OperatorHost.StartAsync();
        var names = AddElections(host, 2_000);
        host.Operations.Answer = command => new(command.By.Key, OperatorOutcome.Unavailable, "no coordinator");
        IFailoverOperations operations = host.Operations;
        var by = new OperatorNote("ann", null, "key");

        await Assert.ThrowsAsync<ElectionSelectorException>(() => operations.ExecuteEachAsync(new(), _ => null, Cancelled));
        var result = await operations.ExecuteEachAsync(
            ElectionSelector.All, election => new OperatorCommand.ResumeElection(election.Name, by), Cancelled);

        Assert.Equal(names.Length, result.Results.Count(item => item.Outcome == OperatorOutcome.Unavailable));
        Assert.InRange(host.Operations.Commands.Count(), 1, 256);
    }

    [Fact]
    public async Task A_whole_partition_set_is_removed_with_one_command()
    {
        await using var host = await OperatorHost.StartAsync();
        var partitions = new PartitionSet("jobs", 3).Partitions;
        host.Operations.Change(status => status with
        {
            Elections = [.. partitions.Select(partition => status.Elections[0] with { Name = partition.Election, Partition = partition })],
        });

        await BulkAsync(host, "remove", $"{{{All}}}");
        await BulkAsync(host, "remove", """{"expected": [{"election": "jobs"}], "reason": "why"}""");

        Assert.Equal(["jobs", "jobs"], Executed(host).Select(command => command.About));
    }

    [Fact]
    public async Task Queries_and_balance_accept_the_selector()
    {
        await using var host = await OperatorHost.StartAsync();

        Assert.Equal(["elsewhere"], await ReadAsync("elections?member=n2&state=led", "name"));
        Assert.Equal(["orders", "elsewhere"], await ReadAsync("elections?name=ord*&name=elsewhere&state=", "name"));
        Assert.Equal(["orders"], await ReadAsync("requests?member=n1", "election"));
        Assert.Empty(await ReadAsync("requests?name=elsewhere", "election"));
        Assert.Equal(["orders"], await ReadAsync("explanations?state=awaiting-approval", "election"));
        await OperatorHost.ReadProblemAsync(await host.GetAsync("/failover/elections?name=nothing"), HttpStatusCode.NotFound);

        await OperatorHost.ReadProblemAsync(await host.PostAsync("/failover/balance", """{"select": {}}"""), HttpStatusCode.BadRequest);
        await OperatorHost.ReadAsync(await host.PostAsync("/failover/balance", """{"select": {"name": ["else*"]}}"""));
        Assert.Equal(["elsewhere"], Assert.Single(host.Operations.Balances).Elections!);

        async Task<IEnumerable<string?>> ReadAsync(string path, string property) =>
            (await OperatorHost.ReadAsync(await host.GetAsync($"/failover/{path}"))).EnumerateArray()
                .Select(item => item.GetProperty(property).GetString());
    }

    [Fact]
    public async Task The_log_states_a_dry_run_and_a_single_election_in_plain_words()
    {
        using var log = new LogRecorder();
        await using var host = await OperatorHost.StartAsync(services: services => services.AddSingleton<ILoggerProvider>(log));
        host.Operations.Answer = command => new(command.By.Key, OperatorOutcome.Done, "would be done: orders is resumed") { IsDryRun = true };

        using var single = await host.PostAsync("/failover/elections/orders/resume", """{"dryRun": true}""", ("Idempotency-Key", "k"));
        await BulkAsync(host, "resume", """{"expected": [{"election": "orders"}]}""");
        using var balance = await host.PostAsync("/failover/balance", """{"dryRun": true}""");

        Assert.Empty(log.Of(5007));
        Assert.Contains("previewed a balance", Assert.Single(log.Of(5008)), StringComparison.Ordinal);
        Assert.Contains("a dry run of resume of orders with key k: Done, orders is resumed.", Assert.Single(log.Of(5000)), StringComparison.Ordinal);
        Assert.Contains("Elections: 1 in total, 1 done, 0 failed", Assert.Single(log.Of(5020)), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false, null, OperatorOutcome.Conflict)]
    [InlineData(false, "n2", OperatorOutcome.Conflict)]
    [InlineData(false, "n3", OperatorOutcome.Done)]
    [InlineData(true, null, OperatorOutcome.Conflict)]
    [InlineData(true, "n2", OperatorOutcome.Done)]
    public async Task Only_a_reviewed_and_named_candidate_splits_the_approvals(bool isReviewed, string? candidate, OperatorOutcome outcome)
    {
        await using var host = await OperatorHost.StartAsync();
        var request = Samples.Status.Elections[0].Request!;
        request = request with { Approvals = [request.Approvals[0] with { Candidate = "n3" }] };
        host.Operations.Change(status => status with { Elections = [status.Elections[0] with { Request = request }] });
        var reviewed = $$""" "expected": [{"election": "orders", "request": {{request.Number}}, "revision": {{request.Revision}}}] """;
        var choice = candidate is null ? "" : $""", "candidate": "{candidate}" """;

        var result = await BulkAsync(host, "approve", $"{{{(isReviewed ? reviewed : All)}{choice}}}");

        Assert.Equal(outcome, Assert.Single(result.Results).Outcome);
        Assert.Equal(outcome == OperatorOutcome.Done, Executed(host).Any());
    }

    private static IEnumerable<OperatorCommand> Executed(OperatorHost host) => host.Operations.Commands.Where(command => !command.DryRun);

    private static string[] AddElections(OperatorHost host, int count)
    {
        string[] names = [.. Enumerable.Range(0, count).Select(index => $"e{index}")];
        host.Operations.Change(status => status with { Elections = [.. names.Select(name => status.Elections[0] with { Name = name })] });
        return names;
    }

    private static async Task<BulkResult> BulkAsync(OperatorHost host, string verb, string body, params (string, string?)[] headers) =>
        (await OperatorHost.ReadAsync(await host.PostAsync($"/failover/bulk/{verb}", body, headers)))
            .Deserialize(FailoverJson.Default.BulkResult)!;
}
