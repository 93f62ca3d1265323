using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Failover.Testing;
using TaskDispatch.Cluster;

namespace Samples.Tests.Comparison;

public sealed class LinkProxyTests
{
    /// <summary>The clusters of a comparison restart their members at the same time.</summary>
    [Fact]
    public async Task A_proxy_reopens_while_another_thread_starts_processes()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Windows does not fork.");
        var cancellation = TestContext.Current.CancellationToken;
        using var target = new ReservedPort();
        using var proxy = new LinkProxy("n1", target.Number, new LinkTable());

        var starting = Task.Factory.StartNew(StartProcesses, cancellation, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        while (!starting.IsCompleted)
        {
            proxy.Close(proxy.Open());
            await Task.Yield();
        }

        await starting;
        proxy.Open();
        using var client = new TcpClient();
        await client.ConnectAsync(IPAddress.Loopback, proxy.Port, cancellation);
        Assert.True(client.Connected);
    }

    private static void StartProcesses()
    {
        for (var count = 0; count < 50; count++)
        {
            using var process = Process.Start("true");
            process.WaitForExit();
        }
    }
}
