using Microsoft.Extensions.Hosting;

namespace Failover.HostChild;

/// <summary>A Generic Host that echoes its input until it is signalled or reads "stop". Exits with 42 after a graceful stop.</summary>
internal static class EchoHost
{
    public static async Task<int> RunAsync()
    {
        using var host = Host.CreateEmptyApplicationBuilder(null).Build();
        await host.StartAsync();
        using var stop = new CancellationTokenSource();
        new Thread(Echo) { IsBackground = true }.Start();
        await host.WaitForShutdownAsync(stop.Token);
        return 42;

        void Echo()
        {
            while (Console.ReadLine() is { } line and not "stop")
            {
                Console.WriteLine(line);
            }

            stop.Cancel();
        }
    }
}
