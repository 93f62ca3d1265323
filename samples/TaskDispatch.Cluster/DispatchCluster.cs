using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using Failover.Testing;
using TaskDispatch.Store;

namespace TaskDispatch.Cluster;

/// <summary>Real TaskDispatch processes on this machine, with their database, records and logs in a temporary directory.</summary>
public sealed class DispatchCluster : IAsyncDisposable
{
    private readonly IReadOnlyDictionary<string, MemberPlace> _places;
    private readonly Dictionary<string, HttpClient> _clients;
    private readonly List<ReservedPort> _ports = [];
    private readonly ConcurrentDictionary<string, MemberProcess> _members = new();
    private readonly ConcurrentBag<(MemberProcess Process, Task Closed)> _outputs = [];
    private readonly Dictionary<string, LinkProxy> _proxies = [];
    private readonly string[] _settings;

    /// <summary>Creates a cluster on loopback.</summary>
    /// <param name="size">The number of members, which are named n1, n2 and so on.</param>
    /// <param name="settings">Additional settings for every member, as <c>--Key=Value</c>.</param>
    public DispatchCluster(int size, params string[] settings)
        : this((_, _) => null, size, links: null, settings)
    {
    }

    /// <summary>Creates a cluster on loopback whose links run through proxies.</summary>
    /// <param name="size">The number of members, which are named n1, n2 and so on.</param>
    /// <param name="links">The links between the members, or null to connect them without proxies.</param>
    /// <param name="settings">Additional settings for every member, as <c>--Key=Value</c>.</param>
    public DispatchCluster(int size, LinkTable? links, params string[] settings)
        : this((_, _) => null, size, links, settings)
    {
    }

    /// <summary>Creates a cluster with custom member placement.</summary>
    /// <param name="place">Maps a member's name and the cluster's directory to its placement, or to null for loopback.</param>
    /// <param name="size">The number of members, which are named n1, n2 and so on.</param>
    /// <param name="settings">Additional settings for every member, as <c>--Key=Value</c>.</param>
    public DispatchCluster(Func<string, string, MemberPlace?> place, int size, params string[] settings)
        : this(place, size, links: null, settings)
    {
    }

    private DispatchCluster(Func<string, string, MemberPlace?> place, int size, LinkTable? links, string[] settings)
    {
        _settings = settings;
        Directory = System.IO.Directory.CreateTempSubdirectory("failover-cluster-").FullName;
        _places = Enumerable.Range(1, size)
            .Select(number => string.Create(CultureInfo.InvariantCulture, $"n{number}"))
            .ToDictionary(
                name => name,
                name => place(name, Directory) ?? new MemberPlace($"127.0.0.1:{Reserve()}", $"http://127.0.0.1:{Reserve()}"));
        _clients = _places.ToDictionary(member => member.Key, member => CreateClient(member.Value));
        if (links is not null)
        {
            _proxies = _places.ToDictionary(
                member => member.Key,
                member => new LinkProxy(member.Key, IPEndPoint.Parse(member.Value.ClusterAddress).Port, links));
        }

        Records = new RecordTail(RecordDirectory);
        Store = new SqliteTaskStore(ConnectionString);
    }

    /// <summary>Raised with a member's name for each line that its process prints.</summary>
    internal event Action<string, string>? Printed;

    /// <summary>The directory that contains all files written by the members.</summary>
    public string Directory { get; }

    public string RecordDirectory => Path.Combine(Directory, "records");

    /// <summary>A client of the task store.</summary>
    public ITaskStore Store { get; }

    public RecordTail Records { get; }

    /// <summary>Whether to keep the files after disposal, for diagnosis.</summary>
    public bool KeepFiles { get; set; }

    /// <summary>The names of all members, running or not.</summary>
    public IReadOnlyList<string> Names => [.. _places.Keys];

    /// <summary>The members that were started and have not exited.</summary>
    public IEnumerable<string> Running =>
        _members.Where(member => !member.Value.HasExited).Select(member => member.Key).Order(StringComparer.Ordinal);

    /// <summary>The connection string of the task store.</summary>
    public string ConnectionString => $"Data Source={Path.Combine(Directory, "tasks.db")}";

    public MemberPlace Place(string name) => _places[name];

    public string DataDirectory(string name) => _places[name].DataDirectory ?? Path.Combine(Directory, name);

    /// <summary>Returns an HTTP client for one specific member, with a timeout of one second.</summary>
    public HttpClient Http(string name) => _clients[name];

    /// <summary>Returns a member's HTTP base address.</summary>
    public Uri HttpAddress(string name) => new(Address(name));

    public MemberProcess Member(string name) => _members[name];

    /// <summary>Returns a member's HTTP base address.</summary>
    public string Address(string name) => _places[name].HttpAddress;

    public void StartAll()
    {
        System.IO.Directory.CreateDirectory(RecordDirectory);
        foreach (var name in Names)
        {
            Start(name);
        }
    }

    /// <summary>Starts or restarts a member.</summary>
    /// <param name="name">The member.</param>
    /// <param name="settings">Settings for this process only, as <c>--Key=Value</c>.</param>
    public void Start(string name, params string[] settings) =>
        _members[name] = Start(name, $"{name}.out", [.. Arguments(name), .. settings]);

    /// <summary>Starts a process that the cluster does not manage, such as a duplicate of a member. The caller disposes it.</summary>
    /// <param name="name">The member whose name and environment the process uses.</param>
    /// <param name="output">The file in <see cref="Directory"/> that receives its output.</param>
    /// <param name="arguments">The command-line arguments, for example a subset of <see cref="Arguments"/>.</param>
    /// <param name="program">The program to run, or null for TaskDispatch.</param>
    public MemberProcess Start(string name, string output, IEnumerable<string> arguments, string? program = null)
    {
        var proxy = _proxies.GetValueOrDefault(name);
        var generation = proxy?.Open() ?? 0;

        // The writer of the member's previous process closes in the background, and Windows would reject a second one until then.
        var file = new FileStream(Path.Combine(Directory, output), FileMode.Append, FileAccess.Write, FileShare.ReadWrite);
        var writer = new StreamWriter(file) { AutoFlush = true };
        var process = MemberProcess.Start(
            name,
            program ?? typeof(TaskDispatchOptions).Assembly.Location,
            arguments,
            line =>
            {
                lock (writer)
                {
                    writer.WriteLine(line);
                }

                Printed?.Invoke(name, line);
            },
            _places[name].Surroundings with { WindowsStopLine = program is null ? EndWithParent.StopLine : null });
        _outputs.Add((process, CloseAsync(process, writer, () => proxy?.Close(generation))));
        return process;
    }

    /// <summary>Returns a member's command-line arguments. If a key occurs twice, the later value wins.</summary>
    public IEnumerable<string> Arguments(string name) =>
    [
        "--EndWithParent=true",
        $"--TaskDispatch:Member={name}",
        $"--TaskDispatch:Address={_places[name].HttpAddress}",
        "--TaskDispatch:OpenOnLoopback=true",
        $"--TaskDispatch:Store:ConnectionString={ConnectionString}",
        $"--TaskDispatch:RecordDirectory={RecordDirectory}",
        $"--TaskDispatch:LogFile={Path.Combine(Directory, $"{name}-.clef")}",
        "--TaskDispatch:TasksPerSecond=0",
        $"--Failover:DataDirectory={DataDirectory(name)}",
        .. _places.Keys.Select(member => $"--Failover:Members:{member}={PeerAddress(member)}"),
        .. _proxies.ContainsKey(name) ? [$"--Failover:ListenAddress={_places[name].ClusterAddress}"] : Array.Empty<string>(),
        .. _proxies.Count > 0 ? ["--Failover:CrashDetection=ConnectionRefusedByProxy"] : Array.Empty<string>(),
        .. _settings,
    ];

    /// <summary>Waits for a member's process to exit and disposes it.</summary>
    public async Task EndAsync(string name)
    {
        await _members[name].Exited;
        await _members[name].DisposeAsync();
    }

    /// <summary>Queries the members for the coordinator. Returns null if they have none or disagree.</summary>
    public async Task<string?> FindCoordinatorAsync()
    {
        HashSet<string> coordinators = [];
        foreach (var name in Running)
        {
            try
            {
                coordinators.Add((await Http(name).GetStringAsync(new Uri("coordinator", UriKind.Relative))).Trim('"'));
            }
            catch (Exception error) when (error is HttpRequestException or TaskCanceledException)
            {
                // The member is starting or suspended, so rely on the others.
            }
        }

        return coordinators.Count == 1 && coordinators.Single() is { Length: > 0 } coordinator ? coordinator : null;
    }

    /// <summary>Throws if a member has exited, so that callers do not wait for one that failed to start.</summary>
    /// <exception cref="DispatchClusterException">A member has exited.</exception>
    public void ThrowIfAnyExited()
    {
        if (Names.FirstOrDefault(name => _members[name].HasExited) is { } ended)
        {
            throw new DispatchClusterException(
                $"{ended} exited unexpectedly with code {_members[ended].ExitCode}.{DescribeLastLines()}");
        }
    }

    /// <summary>Returns each member's last output lines and any earlier errors, for use in an exception message.</summary>
    public string DescribeLastLines()
    {
        const int Count = 15;
        const int LinesOfAnError = 4;
        return string.Concat(Names.Select(name => $"{Environment.NewLine}{name}:{Environment.NewLine}  "
            + string.Join($"{Environment.NewLine}  ", Relevant([.. ReadLines(Path.Combine(Directory, $"{name}.out"))]))));

        static IEnumerable<string> Relevant(string[] lines) =>
            lines.Where(
                (_, index) => index >= lines.Length - Count || lines[Math.Max(0, index - LinesOfAnError + 1)..(index + 1)].Any(IsError));

        static bool IsError(string line) =>
            line.Contains(" ERR ", StringComparison.Ordinal) || line.Contains(" FTL ", StringComparison.Ordinal);

        static IEnumerable<string> ReadLines(string path)
        {
            using var reader = new StreamReader(new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite));
            while (reader.ReadLine() is { } line)
            {
                yield return line;
            }
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var member in _members.Values)
        {
            await member.DisposeAsync();
        }

        // Windows cannot delete an output file that is still open.
        await Task.WhenAll(_outputs.Where(output => output.Process.HasExited).Select(output => output.Closed))
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        foreach (var proxy in _proxies.Values)
        {
            proxy.Dispose();
        }

        await Store.DisposeAsync();
        Records.Dispose();
        foreach (var port in _ports)
        {
            port.Dispose();
        }

        foreach (var client in _clients.Values)
        {
            client.Dispose();
        }

        if (!KeepFiles)
        {
            System.IO.Directory.Delete(Directory, recursive: true);
        }
    }

    private static async Task CloseAsync(MemberProcess process, StreamWriter output, Action refuse)
    {
        await process.Exited;

        // Safety rule 6: the proxy must now refuse connections, as the operating system does for a port without a listener.
        refuse();
        lock (output)
        {
            output.Dispose();
        }
    }

    private static HttpClient CreateClient(MemberPlace place) =>
        new(MemberConnection.CreateHandler(place.Connect))
        {
            BaseAddress = new Uri(place.HttpAddress),
            Timeout = TimeSpan.FromSeconds(1),
        };

    private int Reserve()
    {
        var port = new ReservedPort();
        _ports.Add(port);
        return port.Number;
    }

    private string PeerAddress(string name) =>
        _proxies.TryGetValue(name, out var proxy) ? $"127.0.0.1:{proxy.Port}" : _places[name].ClusterAddress;
}
