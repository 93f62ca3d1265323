using System.Diagnostics;
using System.Globalization;

namespace Samples.Tests.Deployment;

/// <summary>
/// Runs the shipped <c>restart.sh</c> against three simulated voters, and acts as its <c>kubectl</c>. Each pod returns at a new address.
/// One follower's DNS cache keeps the old one until the script has had to wait for that pod although it has a session.
/// </summary>
internal sealed class RollingRestart(SimulatedStatefulSet shop, int hosts)
{
    /// <summary>Writes each call to standard output, and reads its exit code and output from standard input.</summary>
    private const string Kubectl = """
        exec 3>&1 4<&0
        kubectl() {
          echo "$*" >&3
          read -r code output <&4
          [ -z "$output" ] || echo "$output"
          return "$code"
        }
        . "$0"
        """;

    private const int Voters = 3;

    private StaleCache? _stale;

    /// <summary>The deleted pods, in order.</summary>
    public List<int> Deleted { get; } = [];

    /// <summary>How often a pod with a session was unready because of a stale cache.</summary>
    public int Delays { get; private set; }

    public async Task RunAsync()
    {
        var cancellationToken = TestContext.Current.CancellationToken;
        var start = new ProcessStartInfo("/bin/sh", ["-c", Kubectl, Path.Combine(AppContext.BaseDirectory, "deploy/kubernetes/restart.sh")])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        using var script = Process.Start(start)!;
        try
        {
            while (await script.StandardOutput.ReadLineAsync(cancellationToken) is { } call)
            {
                await script.StandardInput.WriteLineAsync(await RespondAsync(call));
            }

            await script.WaitForExitAsync(cancellationToken);
            Assert.True(script.ExitCode == 0, await script.StandardError.ReadToEndAsync(cancellationToken));
            Assert.Null(_stale);
        }
        finally
        {
            script.Kill();
        }
    }

    private static int OrdinalOf(string pod) => int.Parse(pod.Split('-')[^1], CultureInfo.InvariantCulture);

    private async Task<string> RespondAsync(string call)
    {
        switch (call.Split(' '))
        {
            case ["get", "statefulset", "shop", "--output", "jsonpath={.spec.replicas}"]:
                return $"0 {Voters}";
            case ["wait", "--for=condition=Ready", var pod, _]:
                return await IsReadyAsync(OrdinalOf(pod)) ? "0" : "1";
            case ["delete", "pod", var pod]:
                await RecreateAsync(OrdinalOf(pod));
                return "0";
            default:
                throw new NotSupportedException($"kubectl {call}");
        }
    }

    private async Task RecreateAsync(int pod)
    {
        Assert.True(_stale is null, $"shop-{pod} was deleted while shop-{_stale?.Holder} could not reach shop-{_stale?.Moved}.");
        Deleted.Add(pod);
        await shop.DeleteAsync(pod);

        // A stale cache at the coordinator would deny the pod its session, which every readiness check notices.
        int[] others = [.. Enumerable.Range(0, Voters).Where(other => other != pod)];
        var coordinator = pod;
        await shop.WaitUntilAsync("the remaining voters have a coordinator", async () =>
        {
            coordinator = (await shop.FindStatusAsync(others[0]))?.Coordinator is { } name ? OrdinalOf(name) : pod;
            return coordinator != pod;
        });
        _stale = new StaleCache(others.Single(other => other != coordinator), pod, coordinator);
        foreach (var host in Enumerable.Range(0, hosts).Where(host => host != _stale.Holder))
        {
            shop.ExpireCache(host);
        }

        shop.StartUnannounced(pod);
    }

    private async Task<bool> IsReadyAsync(int pod)
    {
        if (_stale is not { } stale || stale.Moved != pod)
        {
            return await shop.IsReadyAsync(pod);
        }

        await shop.WaitUntilAsync(
            $"shop-{pod} has a session, and the coordinator reports its missing link",
            async () => await IsOnlyTheLinkMissingAsync(stale) || await HasCoordinatorChangedAsync(stale));
        if (await shop.IsReadyAsync(pod))
        {
            return true;
        }

        Delays += await IsOnlyTheLinkMissingAsync(stale) ? 1 : 0;
        shop.ExpireCache(stale.Holder);
        _stale = null;
        return false;
    }

    private async Task<bool> IsOnlyTheLinkMissingAsync(StaleCache stale) =>
        await shop.FindStatusAsync(stale.Moved) is not null
        && await shop.FindStatusAsync(stale.Coordinator) is { Voters.Down: [] } status
        && status.Members[stale.Moved].MissingLinks.SequenceEqual([$"shop-{stale.Holder}"]);

    /// <summary>On a busy machine, the follower with the stale cache may become the coordinator.</summary>
    private async Task<bool> HasCoordinatorChangedAsync(StaleCache stale) =>
        (await shop.FindStatusAsync(stale.Holder))?.Coordinator == $"shop-{stale.Holder}";

    private sealed record StaleCache(int Holder, int Moved, int Coordinator);
}
