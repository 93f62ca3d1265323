using System.Text.Json.Nodes;
using Failover.Testing;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Failover.Cli.Tests.Commands;

/// <summary>Commands on a partition set under operator approval, against a real voter. Member w1 leads every partition at first.</summary>
public sealed class SelectorTests : IAsyncLifetime, IDisposable
{
    private const int Partitions = 24;

    private readonly ReservedPort _clusterPort = new();
    private readonly ReservedPort _httpPort = new();
    private readonly TempDirectory _folder = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly List<IHost> _workers = [];
    private Task _voter = Task.CompletedTask;

    private string Url => $"http://127.0.0.1:{_httpPort.Number}";

    public async ValueTask InitializeAsync()
    {
        var voter = new Tool();
        _voter = voter.RunUntilAsync(
            _stop.Token,
            [
                "serve", "--member", "n1", "--members", $"n1=127.0.0.1:{_clusterPort.Number}", "--data", _folder.FullName, "--http", Url,
                $"--Operators:alice={TokenOf("alice")}", $"--Operators:bob={TokenOf("bob")}", "--Logging:LogLevel:Default=None",
                "--Failover:WarmUp=false", "--Failover:LeaseDuration=00:00:10", "--Failover:OperationTimeout=00:01:00",
            ]);
        await voter.Out.WaitForAsync("Applications join with");
        await JoinAsync("w1");
        await RunAsync("wait orders --member w1");
        await JoinAsync("w2");
        await Eventually.TrueAsync("w2 is a candidate", async () => await CountAsync("elections", IsCandidateOf) == Partitions);

        static bool IsCandidateOf(JsonNode election) => election["candidates"]!.AsArray().Count(one => one!["excluded"] is null) == 2;
    }

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_workers.Select(worker => worker.StopAsync()));
        await _stop.CancelAsync();
        await _voter;
        Dispose();
    }

    public void Dispose()
    {
        _workers.ForEach(worker => worker.Dispose());
        _stop.Dispose();
        _clusterPort.Dispose();
        _httpPort.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task Every_command_on_elections_accepts_the_selector()
    {
        Assert.Contains("11 elections paused.", await RunAsync("pause orders.1* --reason x"), StringComparison.Ordinal);
        Assert.Equal(11, await CountAsync("elections --state paused"));
        Assert.Contains("Skipped 13 elections: not paused.", await RunAsync("resume orders"), StringComparison.Ordinal);

        Assert.Equal(2, await CountAsync("drill orders.0,orders.1 --yes"));
        Assert.Equal(10, await CountAsync("hand-over orders.? --target W2 --yes"));
        Assert.Equal(10, await CountAsync("explain orders --member w2"));

        Assert.Contains("--approvals from 1 to 3", await RunAsync("policy set orders --approvals 3 --reason x"), StringComparison.Ordinal);
        Assert.Equal(Partitions, await CountAsync("policy show orders", one => (int)one["policy"]!["approvals"]! == 3));
        Assert.Equal(Partitions, await CountAsync("policy reset orders --reason x --yes"));

        await RunAsync("resign --member w1 --reason x");
        await RunAsync("wait orders --state vacant --for request");
        Assert.Contains("; 14 elections await approval.", await RunAsync("status"), StringComparison.Ordinal);
        Assert.Equal(4, await CountAsync("promote orders.2? w2 --reason x --yes"));
        Assert.Equal(2, await CountAsync("reject orders.10,orders.11 --reason x --yes"));
        Assert.Equal(8, await CountAsync("approve orders.1? --name *2,*3,*4,*5,*6,*7,*8,*9 --yes"));
        await RunAsync("wait orders.2?,orders.19");

        Assert.Contains("Not removed: orders is in use", await RunAsync("remove-election ord* --reason x", exitCode: 4), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_balance_and_a_drain_take_one_command_for_each_approver()
    {
        await RunAsync("policy set orders --approvals 2 --reason x");

        Assert.Contains("failover balance orders --approve", await RunAsync("balance orders"), StringComparison.Ordinal);
        Assert.Contains("Nothing has moved yet.", await RunAsync("balance orders --approve", "bob"), StringComparison.Ordinal);
        Assert.Contains("Done: 12 handovers.", await RunAsync("balance orders --approve"), StringComparison.Ordinal);

        Assert.Contains("Approved by alice: 1 of 2", await RunAsync("drain w1 --reason x --approve"), StringComparison.Ordinal);
        Assert.Equal(Partitions / 2, await CountAsync("elections --member w1 --state led"));
        Assert.Contains("Done: ", await RunAsync("drain w1 --reason x --approve", "bob"), StringComparison.Ordinal);
        Assert.Equal(Partitions, await CountAsync("elections --member w2 --state led"));
    }

    [Fact]
    public async Task An_approved_drain_without_a_standby_exits_with_4_and_its_advice_works()
    {
        const string Drain = "drain w1 --reason x --approve";
        await _workers[1].StopAsync(TestContext.Current.CancellationToken);
        await Eventually.TrueAsync("w2 has left", async () => (await RunAsync($"{Drain} --dry-run"))
            .Contains("the drain fails while", StringComparison.Ordinal));

        var advice = CommandsIn(await RunAsync(Drain, exitCode: 4));

        Assert.Equal(["explain orders.0", "pause orders --member w1 --reason TEXT"], advice);
        await RunAsync(advice[0]);
        await RunAsync(advice[1]);
        var output = await RunAsync(Drain);
        Assert.Contains("w1 is drained; it still leads orders.0, ", output, StringComparison.Ordinal);
        Assert.DoesNotContain("released", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_repeated_drain_exits_with_4_until_its_advice_has_filled_the_vacancy()
    {
        const string Drain = "drain w1 --reason x --approve --idempotency-key patch";
        await RunAsync("resign orders.0 --reason x");

        await RunAsync(Drain, exitCode: 4);
        await RunAsync(Assert.Single(CommandsIn(await RunAsync(Drain, exitCode: 4))));

        await RunAsync(Drain);
        Assert.Equal(Partitions, await CountAsync("elections --member w2 --state led"));
    }

    /// <summary>The arguments of the commands that a message quotes. The output may be wrapped.</summary>
    private static string[] CommandsIn(string message) =>
    [
        .. message.Split('\'')
            .Select(part => part.Split([' ', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries))
            .Where(words => words is ["failover", ..])
            .Select(words => string.Join(' ', words[1..])),
    ];

    private static string TokenOf(string user) => $"the-own-token-of-{user}";

    /// <summary>Runs a command at a terminal, confirms any prompt, and returns the output, with the errors if it fails.</summary>
    private async Task<string> RunAsync(string line, string user = "alice", int exitCode = 0)
    {
        var tool = new Tool { Answer = "y" }.With("FAILOVER_SERVERS", Url).With("FAILOVER_TOKEN", TokenOf(user));
        var actual = await tool.RunAsync(line.Split(' '));
        Assert.True(actual == exitCode, $"'{line}' exited with {actual}:\n{tool.Out.Text}{tool.Error.Text}");
        return exitCode == 0 ? tool.Out.Text : tool.Out.Text + tool.Error.Text;
    }

    private async Task<int> CountAsync(string line, Func<JsonNode, bool>? condition = null) =>
        JsonNode.Parse(await RunAsync($"{line} -o json"))!.AsArray().Count(item => condition?.Invoke(item!) ?? true);

    private async Task JoinAsync(string name)
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Configuration.AddInMemoryCollection(
            [new("Failover:Member", name), new("Failover:Join", $"127.0.0.1:{_clusterPort.Number}"), new("Failover:WarmUp", "false")]);
        builder.Services.AddFailover(builder.Configuration);
        builder.Services.AddFailover(TolerantTimings.Apply).AddPartitionedLeaderService<Idle>(
            "orders", Partitions, election => election.Promotion.Policy = PromotionPolicy.OperatorApprovedName);
        _workers.Add(builder.Build());
        await _workers[^1].StartAsync(TestContext.Current.CancellationToken);
    }

    private sealed class Idle : LeaderService
    {
        protected internal override Task ExecuteAsync(Leadership leadership, CancellationToken lost) =>
            Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost);
    }
}
