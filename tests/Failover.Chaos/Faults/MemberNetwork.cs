using System.Globalization;
using System.Net;
using System.Net.Sockets;

namespace Failover.Chaos.Faults;

/// <summary>
/// A network namespace for each member, connected by a bridge in another namespace and isolated from all other networks. Each namespace
/// resolves member names through its own hosts file. Requires root on Linux. Not thread-safe.
/// </summary>
internal sealed class MemberNetwork : IAsyncDisposable
{
    public const int ClusterPort = 7_000;
    public const int HttpPort = 8_000;

    private const string NamePrefix = "fochaos";
    private const string Subnet = "10.213.7";

    /// <summary>An address of the bridge, where nothing listens.</summary>
    private const string EmptyAddress = $"{Subnet}.250";

    /// <summary>Where <c>ip netns exec</c> finds the files that replace those in /etc.</summary>
    private const string HostsDirectory = "/etc/netns";

    private static readonly string[] Commands = ["ip", "tc", "nft"];
    private static int Count;

    private readonly string _prefix;
    private readonly string[] _members;

    private MemberNetwork(string prefix, string[] members)
    {
        _prefix = prefix;
        _members = members;
    }

    /// <summary>Returns why network namespaces are unavailable here, or null.</summary>
    public static string? SkipReason()
    {
        if (!OperatingSystem.IsLinux() || !Environment.IsPrivilegedProcess)
        {
            return "Network namespaces need root on Linux.";
        }

        return Commands.FirstOrDefault(command => !Shell.Has(command)) is { } missing
            ? $"Network namespaces need the command '{missing}' (packages iproute2 and nftables)."
            : null;
    }

    /// <summary>Creates the network, and removes the namespaces that killed test processes left behind.</summary>
    public static async Task<MemberNetwork> CreateAsync(int size)
    {
        await SweepAsync();
        var prefix = string.Create(CultureInfo.InvariantCulture, $"{NamePrefix}-{Environment.ProcessId}-{++Count}");
        var network = new MemberNetwork(prefix, [.. Enumerable.Range(1, size).Select(number => $"n{number}")]);
        try
        {
            await network.BuildAsync();
            return network;
        }
        catch
        {
            await network.DisposeAsync();
            throw;
        }
    }

    public static string AddressOf(string member) => $"{Subnet}.{member[1..]}";

    /// <summary>The host name that peers use to connect to a member.</summary>
    public static string HostOf(string member) => $"{member}.chaos.test";

    public string NamespaceOf(string member) => $"{_prefix}-{member}";

    /// <summary>Replaces the nftables rules for the incoming and outgoing packets of a member's host.</summary>
    public Task FilterAsync(string member, string incoming, string outgoing) => Shell.RunAsync(
        $"ip netns exec {NamespaceOf(member)} nft -f -",
        $$"""
        table ip chaos
        delete table ip chaos
        table ip chaos {
            chain incoming {
                type filter hook input priority 0
                {{incoming}}
            }
            chain outgoing {
                type filter hook output priority 0
                {{outgoing}}
            }
        }

        """);

    /// <summary>Limits the outgoing bandwidth of a member's host.</summary>
    public Task SlowDownAsync(string member, int kilobits) => Shell.RunAsync(
        $"tc -n {NamespaceOf(member)} qdisc replace dev eth0 root tbf rate {kilobits}kbit burst 4kb latency 400ms");

    /// <summary>Makes a member's name resolve, on all other hosts, to an address that refuses connections.</summary>
    public Task MoveNameAsync(string member) => WriteHostsAsync(moved: member);

    public async Task HealAsync()
    {
        await WriteHostsAsync();
        foreach (var member in _members)
        {
            await FilterAsync(member, "", "");
            await Shell.TryAsync($"tc -n {NamespaceOf(member)} qdisc del dev eth0 root");
        }
    }

    /// <summary>Connects to a member's HTTP port from its own host, bypassing network faults.</summary>
    public async ValueTask<Socket> ConnectAsync(string member, CancellationToken cancellationToken)
    {
        var socket = await CreateSocketAsync(NamespaceOf(member));
        try
        {
            await socket.ConnectAsync(IPAddress.Parse(AddressOf(member)), HttpPort, cancellationToken);
            return socket;
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var member in _members)
        {
            await DeleteAsync(NamespaceOf(member));
        }

        await Shell.TryAsync($"ip netns del {_prefix}-hub");
    }

    private static async Task SweepAsync()
    {
        var (_, list) = await Shell.TryAsync("ip netns list");
        foreach (var name in list.Split('\n').Select(line => line.Split(' ')[0]).Where(name => name.StartsWith($"{NamePrefix}-", StringComparison.Ordinal)))
        {
            if (!Directory.Exists($"/proc/{name.Split('-')[1]}"))
            {
                await DeleteAsync(name);
            }
        }
    }

    private static async Task DeleteAsync(string name)
    {
        await Shell.TryAsync($"ip netns del {name}");
        var files = Path.Combine(HostsDirectory, name);
        if (Directory.Exists(files))
        {
            Directory.Delete(files, recursive: true);
        }
    }

    /// <summary>Uses a dedicated thread, because a socket belongs to the namespace of the thread that creates it.</summary>
    private static Task<Socket> CreateSocketAsync(string name)
    {
        var created = new TaskCompletionSource<Socket>(TaskCreationOptions.RunContinuationsAsynchronously);
        new Thread(() =>
        {
            try
            {
                using var file = File.OpenHandle($"/run/netns/{name}");
                NetworkNamespace.Enter(file);
                created.SetResult(new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp));
            }
            catch (Exception error)
            {
                created.SetException(error);
            }
        })
        { IsBackground = true }.Start();
        return created.Task;
    }

    private async Task BuildAsync()
    {
        var hub = $"{_prefix}-hub";
        await Shell.RunAsync($"ip netns add {hub}");
        await Shell.RunAsync($"ip -n {hub} link add bridge type bridge");
        await Shell.RunAsync($"ip -n {hub} link set bridge up");
        await Shell.RunAsync($"ip -n {hub} addr add {EmptyAddress}/24 dev bridge");
        await WriteHostsAsync();
        foreach (var member in _members)
        {
            var name = NamespaceOf(member);
            await Shell.RunAsync($"ip netns add {name}");
            await Shell.RunAsync($"ip link add eth0 netns {name} type veth peer name {member} netns {hub}");
            await Shell.RunAsync($"ip -n {hub} link set {member} master bridge up");
            await Shell.RunAsync($"ip -n {name} addr add {AddressOf(member)}/24 dev eth0");
            await Shell.RunAsync($"ip -n {name} link set lo up");
            await Shell.RunAsync($"ip -n {name} link set eth0 up");
        }
    }

    /// <summary>Writes in place, because running processes keep reading the same file.</summary>
    private async Task WriteHostsAsync(string? moved = null)
    {
        foreach (var host in _members)
        {
            var lines = _members.Select(member => $"{(member == moved && member != host ? EmptyAddress : AddressOf(member))} {HostOf(member)}");
            var files = Directory.CreateDirectory(Path.Combine(HostsDirectory, NamespaceOf(host)));
            await File.WriteAllLinesAsync(Path.Combine(files.FullName, "hosts"), ["127.0.0.1 localhost", .. lines]);
        }
    }
}
