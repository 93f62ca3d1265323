using System.Collections.Concurrent;
using System.Globalization;
using Failover.Testing;

namespace Failover.IntegrationTests.HostFaults;

/// <summary>A member process that can lower its own limits, with what it has reported since its first start.</summary>
internal sealed class LimitedMember(string name, string[] settings, ConcurrentQueue<string> log) : IAsyncDisposable
{
    private readonly ConcurrentDictionary<long, WorkPeriod> _periods = [];
    private MemberProcess? _process;
    private volatile bool _isReady;
    private volatile bool _isLimited;

    public string Name => name;

    public MemberProcess Process => _process ?? throw new InvalidOperationException("The member has not been started.");

    /// <summary>Whether the member has seen all candidates.</summary>
    public bool IsReady => _isReady;

    public IEnumerable<WorkPeriod> Periods => _periods.Values;

    /// <summary>The term in which the service is working, or null.</summary>
    public long? WorkingTerm => Process.HasExited ? null : Periods.FirstOrDefault(period => !period.HasEnded)?.Term;

    /// <summary>Starts the process, or starts it again after it has exited.</summary>
    public async Task StartAsync()
    {
        await DisposeAsync();
        foreach (var period in Periods)
        {
            _periods[period.Term] = period with { HasEnded = true };
        }

        // Linux exempts a process from the limit of threads if it has one of these capabilities.
        var surroundings = new ProcessSurroundings
        {
            Launcher = Environment.IsPrivilegedProcess ? ["setpriv", "--bounding-set=-sys_admin,-sys_resource"] : [],
            Environment = new Dictionary<string, string>
            {
                ["DOTNET_ThreadPool_ThreadsToKeepAlive"] = "-1",
                ["DOTNET_TC_BackgroundWorkerTimeoutMs"] = "FFFFFFF",
            },
        };
        var program = Path.Combine(AppContext.BaseDirectory, "Failover.HostChild.dll");
        _process = MemberProcess.Start(name, program, ["limited", $"--Failover:Member={name}", .. settings], Read, surroundings);
    }

    /// <summary>Returns once the process has confirmed the shortage, or has exited.</summary>
    public async Task LimitAsync(Shortage shortage)
    {
        await SendAsync($"limit {shortage}");
        await Eventually.TrueAsync(() => _isLimited || Process.HasExited, () => $"{name} has no shortage of {shortage}");
    }

    public Task LiftLimitsAsync() => SendAsync("lift");

    public Task HandOverAsync(LimitedMember target) => SendAsync($"hand-over {target.Name}");

    public ValueTask DisposeAsync() => _process?.DisposeAsync() ?? ValueTask.CompletedTask;

    private static long Parse(string number) => long.Parse(number, CultureInfo.InvariantCulture);

    private async Task SendAsync(string command)
    {
        try
        {
            await Process.WriteLineAsync(command);
        }
        catch (IOException)
        {
            // The process has exited, which the caller detects.
        }
    }

    private void Read(string line)
    {
        switch (line.Split(' '))
        {
            case ["work", var term, var startedAt, var lastAt, var hasEnded]:
                _periods[Parse(term)] = new WorkPeriod(Parse(term), Parse(startedAt), Parse(lastAt), bool.Parse(hasEnded));
                return;
            case ["ready"]:
                _isReady = true;
                break;
            case ["limited"]:
                _isLimited = true;
                break;
        }

        log.Enqueue($"{name}: {line}");
    }
}
