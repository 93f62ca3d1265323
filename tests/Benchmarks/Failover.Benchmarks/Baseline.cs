using System.Diagnostics;
using System.Net;
using System.Net.Sockets;

namespace Failover.Benchmarks;

/// <summary>Measures the machine's lower bounds, for comparison in the same run.</summary>
internal static class Baseline
{
    /// <summary>From killing a process to the end of its connection, as the peer sees it.</summary>
    public static async Task<Samples> ClosingAsync(int runs)
    {
        List<double> times = [];
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var port = ((IPEndPoint)listener.LocalEndpoint).Port;
        for (var run = 0; run < runs; run++)
        {
            using var process = Process.Start("bash", ["-c", $"exec 3<>/dev/tcp/127.0.0.1/{port}; exec sleep 60 <&3"]);
            using var peer = await listener.AcceptTcpClientAsync();
            await Task.Delay(TimeSpan.FromMilliseconds(50), TimeProvider.System);
            var at = Stopwatch.GetTimestamp();
            process.Kill();
            times.Add(Stopwatch.GetElapsedTime(at, await ClosedAsync(peer)).TotalMilliseconds);
            await process.WaitForExitAsync();
        }

        return new Samples("Baseline: process killed, until its connection closes (ms)", times);
    }

    /// <summary>Returns the timestamp at which the peer's end of a connection was closed.</summary>
    public static Task<long> ClosedAsync(TcpClient connection)
    {
        var closed = new TaskCompletionSource<long>(TaskCreationOptions.RunContinuationsAsynchronously);

        // A dedicated thread, because the thread pool could add its own delay.
        new Thread(() =>
        {
            try
            {
                _ = connection.GetStream().Read(new byte[1]);
            }
            catch (IOException)
            {
                // A reset is also a close.
            }

            closed.SetResult(Stopwatch.GetTimestamp());
        })
        { IsBackground = true }.Start();
        return closed.Task;
    }

    /// <summary>Appending 300 bytes to a file, and flushing it to the disk.</summary>
    public static async Task<Samples> FlushingAsync(int runs)
    {
        List<double> times = [];
        var path = Path.GetTempFileName();
        await using (var file = File.OpenWrite(path))
        {
            for (var run = 0; run < runs; run++)
            {
                var at = Stopwatch.GetTimestamp();
                await file.WriteAsync(new byte[300]);
#pragma warning disable RS0030 // Only its duration is measured.
                file.Flush(flushToDisk: true);
#pragma warning restore RS0030
                times.Add(Stopwatch.GetElapsedTime(at).TotalMilliseconds);
            }
        }

        File.Delete(path);
        return new Samples("Baseline: append to and flush a file (ms)", times);
    }

    /// <summary>The CPU time to wake a sleeping thread, which is most of what an idle member does.</summary>
    public static async Task<Samples> WakingAsync(int runs)
    {
        const int Wakes = 50;
        List<double> costs = [];
        using var woken = new AutoResetEvent(false);
        using var never = new AutoResetEvent(false);
        for (var run = 0; run < runs; run++)
        {
            var before = Environment.CpuUsage.TotalTime;
            var other = Task.Factory.StartNew(
                () =>
                {
                    for (var wake = 0; wake < Wakes; wake++)
                    {
                        woken.WaitOne();
                    }
                },
                CancellationToken.None,
                TaskCreationOptions.LongRunning,
                TaskScheduler.Default);
            for (var wake = 0; wake < Wakes; wake++)
            {
                _ = never.WaitOne(TimeSpan.FromMilliseconds(5));
                woken.Set();
            }

            await other;
            costs.Add((Environment.CpuUsage.TotalTime - before).TotalMicroseconds / (2 * Wakes));
        }

        return new Samples("Baseline: a thread wakes up (\u00b5s of CPU time)", costs);
    }

    /// <summary>The round trip of one byte over loopback.</summary>
    public static async Task<Samples> RoundTripAsync(int runs)
    {
        List<double> times = [];
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        using var client = new TcpClient { NoDelay = true };
        await client.ConnectAsync((IPEndPoint)listener.LocalEndpoint);
        using var server = await listener.AcceptTcpClientAsync();
        server.NoDelay = true;
        var buffer = new byte[1];
        for (var run = 0; run < runs; run++)
        {
            var at = Stopwatch.GetTimestamp();
            await client.GetStream().WriteAsync(buffer);
            await server.GetStream().ReadExactlyAsync(buffer);
            await server.GetStream().WriteAsync(buffer);
            await client.GetStream().ReadExactlyAsync(buffer);
            times.Add(Stopwatch.GetElapsedTime(at).TotalMilliseconds);
        }

        return new Samples("Baseline: loopback round trip (ms)", times);
    }
}
