using Failover.Chaos.Rounds;
using Failover.Testing;
using TaskDispatch.Cluster;
using TaskDispatch.Records;

namespace Failover.Chaos.Faults;

/// <summary>A process that runs under a member's name on a given data directory, and cannot reach any peer.</summary>
internal sealed class IsolatedProcess : IAsyncDisposable
{
    /// <summary>The message that a member logs once it has validated and accepted its data directory.</summary>
    private const string LogIsOpen = "The log is open";

    private static readonly TimeSpan StartBound = TimeSpan.FromSeconds(60);

    private readonly List<ReservedPort> _ports = [];
    private readonly DispatchCluster _cluster;
    private readonly MemberProcess _process;
    private readonly string _name;

    /// <summary>
    /// <paramref name="member"/> is the member name to run under, and <paramref name="name"/> names the process's own files.
    /// </summary>
    public IsolatedProcess(DispatchCluster cluster, string member, string directory, string name, params string[] settings)
    {
        _cluster = cluster;
        _name = name;
        _process = cluster.Start(
            member,
            $"{name}.out",
            [
                .. cluster.Arguments(member),
                .. cluster.Names.Select(other => $"--Failover:Members:{other}=127.0.0.1:{Reserve()}"),
                $"--TaskDispatch:Address=http://127.0.0.1:{Reserve()}",
                $"--TaskDispatch:Store:ConnectionString=Data Source={Path.Combine(cluster.Directory, $"{name}.db")}",
                $"--TaskDispatch:RecordDirectory={RecordDirectory}",
                $"--TaskDispatch:LogFile={Path.Combine(cluster.Directory, $"{name}-.clef")}",
                $"--Failover:DataDirectory={directory}",
                .. settings,
            ]);
    }

    public bool Failed => _process.HasExited && _process.ExitCode != 0;

    public string Output
    {
        get
        {
            using var file = new FileStream(Path.Combine(_cluster.Directory, $"{_name}.out"), FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
            using var reader = new StreamReader(file);
            return reader.ReadToEnd();
        }
    }

    /// <summary>The records that the process wrote.</summary>
    public IReadOnlyList<RecordLine> Lines => Directory.Exists(RecordDirectory) ? MemberRecordReader.ReadDirectory(RecordDirectory) : [];

    private string RecordDirectory => Path.Combine(_cluster.Directory, $"{_name}-records");

    /// <summary>Waits until the process has opened its log or exited. Returns false on timeout.</summary>
    public async Task<bool> WaitForStartOrExitAsync()
    {
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(50));
        var deadline = BootClock.NowNanoseconds + (long)(LoadAdjustedTimeout.Of(StartBound).TotalMilliseconds * 1e6);
        while (await timer.WaitForNextTickAsync() && BootClock.NowNanoseconds < deadline)
        {
            if (_process.HasExited)
            {
                // Wait for the remaining output.
                await _process.Exited;
                return true;
            }

            if (Output.Contains(LogIsOpen, StringComparison.Ordinal))
            {
                return true;
            }
        }

        return false;
    }

    public async Task KillAsync()
    {
        _process.Send(ProcessSignal.Kill);
        await _process.Exited;
    }

    public async ValueTask DisposeAsync()
    {
        await _process.DisposeAsync();
        _ports.ForEach(port => port.Dispose());
    }

    private int Reserve()
    {
        var port = new ReservedPort();
        _ports.Add(port);
        return port.Number;
    }
}
