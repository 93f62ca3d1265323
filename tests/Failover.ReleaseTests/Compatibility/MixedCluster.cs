using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text.Json;
using Failover.Audit;
using Failover.Operations;
using Failover.Serialization;
using Failover.Testing;

namespace Failover.ReleaseTests.Compatibility;

/// <summary>Member processes that can each run a different release: the initial voters n1 to n3, and others that join.</summary>
internal sealed class MixedCluster : IAsyncDisposable
{
    // Reached only by a hang.
    private static readonly TimeSpan HangTimeout = TimeSpan.FromMinutes(5);

    /// <summary>Members live for seconds, so they skip tiered optimization.</summary>
    private static readonly ProcessSurroundings ShortLived =
        new() { Environment = new Dictionary<string, string> { ["DOTNET_TC_CallCountThreshold"] = "10000" } };

    private readonly TempDirectory _directory = new();
    private readonly Dictionary<string, ReservedPort> _ports = InitialVoters.ToDictionary(name => name, _ => new ReservedPort());
    private readonly ConcurrentDictionary<string, MemberProcess> _processes = [];
    private readonly ConcurrentQueue<(string Member, string Line)> _output = [];

    public static IReadOnlyList<string> InitialVoters { get; } = ["n1", "n2", "n3"];

    /// <summary>The times at which each process reported that it held a leadership.</summary>
    public IEnumerable<HeldTime> HeldTimes => _output
        .Where(output => output.Line.StartsWith("held ", StringComparison.Ordinal))
        .Select(output => HeldTime.Parse(output.Member, output.Line));

    /// <summary>The folder in which each member has a data directory with its name.</summary>
    public string Root => _directory.FullName;

    public string AddressOf(string member) => $"127.0.0.1:{_ports[member].Number}";

    /// <summary>Starts or restarts a member. Any name other than those of the initial voters joins as a non-voting member.</summary>
    public void Start(string member, string program, params string[] arguments)
    {
        if (!_ports.ContainsKey(member))
        {
            _ports[member] = new ReservedPort();
        }

        IEnumerable<string> membership = InitialVoters.Contains(member)
            ? InitialVoters.Select(voter => $"--Failover:Members:{voter}={AddressOf(voter)}")
            : InitialVoters.Select((voter, index) => $"--Failover:Join:{index}={AddressOf(voter)}")
                .Append($"--Failover:ListenAddress={AddressOf(member)}");
        _processes[member] = MemberProcess.Start(
            member,
            program,
            [
                $"--Failover:Member={member}",
                $"--Failover:DataDirectory={_directory.PathOf(member)}",
                $"--AuditFile={AuditFile(member)}",
                .. membership,
                .. arguments,
            ],
            line => _output.Enqueue((member, line)),
            ShortLived);
    }

    /// <summary>Makes a stopped voter the only one at its next start.</summary>
    public void RequestRecovery(string member) => File.WriteAllText(Path.Combine(_directory.PathOf(member), "recover"), "two sites lost");

    /// <summary>Sends an operator command through a member, and waits until it has succeeded.</summary>
    public Task ExecuteAsync(string member, OperatorCommand command) => SendAsync(member, $"execute {JsonSerializer.Serialize(command)}");

    /// <summary>Sends a line of input to a member, and waits until it has been executed.</summary>
    public async Task SendAsync(string member, string line)
    {
        var process = _processes[member];
        var before = CountDone(member, line);
        await process.WriteLineAsync(line);
        await WaitAsync(
            () =>
            {
                Assert.False(process.HasExited, $"{member} ended:\n{Output}");
                return CountDone(member, line) > before;
            },
            $"{member} has not executed '{line}'");
    }

    /// <summary>Stops a member gracefully, or kills it.</summary>
    public async Task EndAsync(string member, bool crash)
    {
        _processes.Remove(member, out var process);
        if (!crash)
        {
            process!.Send(ProcessSignal.Terminate);
            await process.Exited.WaitAsync(HangTimeout);
            Assert.True(process.ExitCode == 0, $"{member} exited with {process.ExitCode}:\n{Output}");
        }

        await process!.DisposeAsync();
    }

    /// <summary>Waits until a member logs the text.</summary>
    public Task WaitForLogAsync(string member, string text) => WaitAsync(
        () => _output.Any(output => output.Member == member && output.Line.Contains(text, StringComparison.Ordinal)),
        $"{member} has not logged '{text}'");

    /// <summary>Waits until the leader service of each election has worked after this call.</summary>
    public Task WaitForWorkAsync(IReadOnlyList<string> elections)
    {
        var now = Stopwatch.GetTimestamp();
        return WaitAsync(
            () => !elections.Except(HeldTimes.Where(time => time.Before > now).Select(time => time.Election)).Any(),
            $"nobody works for one of {string.Join(", ", elections)}");
    }

    /// <summary>The audit trail as each running member wrote it, once all have written the same last record.</summary>
    public async Task<IReadOnlyDictionary<string, IReadOnlyList<AuditRecord>>> ReadAuditAsync()
    {
        Dictionary<string, IReadOnlyList<AuditRecord>> trails = [];
        await WaitAsync(
            () =>
            {
                trails = _processes.Keys.ToDictionary(member => member, IReadOnlyList<AuditRecord> (member) => ReadAudit(AuditFile(member)));
                return trails.Values.Select(trail => trail[^1].Number).Distinct().Count() == 1;
            },
            "the audit trails do not end at the same record");
        return trails;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var process in _processes.Values)
        {
            await process.DisposeAsync();
        }

        foreach (var port in _ports.Values)
        {
            port.Dispose();
        }

        _directory.Dispose();
    }

    private string Output => string.Join(
        '\n',
        _output.Where(output => !output.Line.StartsWith("held ", StringComparison.Ordinal)).TakeLast(100).Select(output => $"{output.Member}: {output.Line}"));

    private string AuditFile(string member) => _directory.PathOf($"{member}.jsonl");

    private int CountDone(string member, string line) => _output.Count(output => output.Member == member && output.Line == $"done {line}");

    private async Task WaitAsync(Func<bool> condition, string otherwise)
    {
        using var timeout = new CancellationTokenSource(HangTimeout);
        while (!condition())
        {
            Assert.False(timeout.IsCancellationRequested, $"{otherwise}:\n{Output}");
            await Task.Delay(TimeSpan.FromMilliseconds(50), TimeProvider.System, CancellationToken.None);
        }
    }

    private static AuditRecord[] ReadAudit(string path)
    {
        using var file = new StreamReader(new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite));
        var lines = file.ReadToEnd().Split('\n');

        // The text after the last line break is still being written.
        return [.. lines.SkipLast(1).Select(line => JsonSerializer.Deserialize(line, FailoverJson.Default.AuditRecord)!)];
    }
}
