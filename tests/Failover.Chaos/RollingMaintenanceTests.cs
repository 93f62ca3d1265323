using System.Net;
using Failover.Chaos.Hook;
using Failover.Chaos.Operators;
using Failover.Chaos.Plans;
using Failover.Chaos.Rounds;
using Failover.Testing;
using TaskDispatch;
using TaskDispatch.Cluster;
using TaskDispatch.Records;

namespace Failover.Chaos;

/// <summary>Follows the manual's planned maintenance on three embedded voters, under operator approval.</summary>
public sealed class RollingMaintenanceTests
{
    private const int Drains = 4;

    private static readonly TimeSpan StopTime = TimeSpan.FromSeconds(3);

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Draining_and_restarting_the_leaders_in_turn_opens_no_promotion_request()
    {
        Requires.Linux("the /proc files that the checks use");

        // A round with only one kind of fault has no simulated operators. The long lease survives a busy machine.
        await using var arena = new Arena(
            (_, _) => null,
            size: 3,
            new RoundSettings(FaultGroup.Rollouts, Seed: 1, TimeSpan.Zero) { OnlyFault = FaultKind.ChangeLease },
            $"--Failover:Elections:{TaskDispatchOptions.Election}:Promotion:Policy=operator-approved",
            "--Failover:LeaseDuration=00:00:10",
            $"--{SlowStoppingService.Setting}={StopTime:c}");
        await arena.StartAsync();

        for (var drain = 0; drain < Drains; drain++)
        {
            await MaintainLeaderAsync(arena);
        }

        Assert.NotEqual(0, await arena.Operators.ReadAuditAsync(Arena.SettleBound));
        var audit = arena.Operators.Audit.Lines;
        Assert.DoesNotContain(audit, record => record.Verb == "request-opened");
        Assert.Equal(1 + Drains, audit.Count(record => record.Verb == "promoted"));
        Assert.Empty(RecordChecker.Check(TaskDispatchOptions.Election, arena.Cluster.Records.Lines).Violations);
    }

    private static async Task MaintainLeaderAsync(Arena arena)
    {
        var member = (await arena.LeaderAsync())!;
        var server = arena.Cluster.Place(arena.Names.First(name => name != member));
        var started = TimeProvider.System.GetTimestamp();

        await ExecuteAsync(server, $"{member}/drain", new { reason = "kernel", approve = true });
        Assert.True(TimeProvider.System.GetElapsedTime(started) >= StopTime, "The drain did not wait for the work to stop.");

        arena.Send(member, ProcessSignal.Terminate);
        Assert.True(await arena.WaitForExitAsync(member), $"{member} did not exit.");
        await arena.RestartAsync(member);
        Assert.Null(await arena.SettleAsync(BootClock.NowNanoseconds));
        await ExecuteAsync(server, $"{member}/undrain", new { });
    }

    /// <summary>Uses its own client, because the cluster's clients time out before the work has stopped.</summary>
    private static async Task ExecuteAsync(MemberPlace server, string path, object body)
    {
        using var http = new HttpClient(MemberConnection.CreateHandler(server.Connect)) { BaseAddress = new Uri(server.HttpAddress) };
        using var request = new HttpRequestMessage(HttpMethod.Post, $"failover/members/{path}") { Content = JsonContent.Create(body) };
        OperatorClient.Sign(request, "script");
        using var response = await http.SendAsync(request, Token);
        Assert.True(response.StatusCode == HttpStatusCode.OK, await response.Content.ReadAsStringAsync(Token));
    }
}
