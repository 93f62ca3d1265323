using System.Diagnostics;

namespace Samples.Tests.Deployment;

/// <summary>
/// Hosts in network namespaces, joined by a bridge, which know each other by the names that a test writes down. Nothing outside is reached.
/// Root on Linux only.
/// </summary>
internal sealed class NamedHosts : IAsyncDisposable
{
    private const string NamesOfHosts = "/etc/netns";

    private readonly string _prefix = $"fodep{Environment.ProcessId}";
    private readonly int _size;
    private readonly int[] _addresses;
    private int _lastAddress = 100;

    private NamedHosts(int size)
    {
        _size = size;
        _addresses = [.. Enumerable.Range(1, size)];
    }

    private string Hub => $"{_prefix}-hub";

    /// <summary>Makes the hosts, which know no names yet; skips the test, with the reason, where that is not possible.</summary>
    public static async Task<NamedHosts> CreateAsync(int size)
    {
        Assert.SkipUnless(OperatingSystem.IsLinux() && Environment.IsPrivilegedProcess, "Network namespaces need root on Linux.");
        var probe = $"fodep{Environment.ProcessId}-probe";
        var refusal = await TryAsync($"ip netns add {probe}") ?? await TryAsync($"ip netns exec {probe} true");
        await TryAsync($"ip netns del {probe}");
        Assert.SkipWhen(refusal is not null, $"Network namespaces are not allowed here: {refusal}");

        var hosts = new NamedHosts(size);
        try
        {
            await hosts.BuildAsync();
            return hosts;
        }
        catch
        {
            await hosts.DisposeAsync();
            throw;
        }
    }

    /// <summary>What to put before a command that is to run on a host.</summary>
    public string[] On(int host) => ["ip", "netns", "exec", NameOf(host)];

    /// <summary>Gives a host another address.</summary>
    public async Task MoveAsync(int host)
    {
        var old = AddressOf(host);
        _addresses[host] = ++_lastAddress;
        await RunAsync($"ip -n {NameOf(host)} addr del {old}/24 dev eth0");
        await RunAsync($"ip -n {NameOf(host)} addr add {AddressOf(host)}/24 dev eth0");
    }

    /// <summary>Lets all hosts know each other by these names, one for each; or by none.</summary>
    /// <remarks>The files are written in place, because a new one would not be mounted over /etc/hosts.</remarks>
    public void Name(params string[] names)
    {
        var entries = string.Concat(names.Select((name, host) => $"{AddressOf(host)} {name}\n"));
        for (var host = 0; host < _size; host++)
        {
            File.WriteAllText(Path.Combine(NamesOfHosts, NameOf(host), "hosts"), $"127.0.0.1 localhost\n{entries}");
        }
    }

    public async ValueTask DisposeAsync()
    {
        for (var host = 0; host < _size; host++)
        {
            await TryAsync($"ip netns del {NameOf(host)}");
            if (Directory.Exists(Path.Combine(NamesOfHosts, NameOf(host))))
            {
                Directory.Delete(Path.Combine(NamesOfHosts, NameOf(host)), recursive: true);
            }
        }

        await TryAsync($"ip netns del {Hub}");
    }

    private string NameOf(int host) => $"{_prefix}-{host}";

    private string AddressOf(int host) => $"10.214.9.{_addresses[host]}";

    private async Task BuildAsync()
    {
        await RunAsync($"ip netns add {Hub}");
        await RunAsync($"ip -n {Hub} link add bridge type bridge");
        await RunAsync($"ip -n {Hub} link set bridge up");
        for (var host = 0; host < _size; host++)
        {
            var folder = Directory.CreateDirectory(Path.Combine(NamesOfHosts, NameOf(host))).FullName;
            // Nothing listens there: a name that the file does not have is unknown at once.
            await File.WriteAllTextAsync(Path.Combine(folder, "resolv.conf"), "nameserver 127.0.0.1\n");
            await RunAsync($"ip netns add {NameOf(host)}");
            await RunAsync($"ip link add eth0 netns {NameOf(host)} type veth peer name host{host} netns {Hub}");
            await RunAsync($"ip -n {Hub} link set host{host} master bridge up");
            await RunAsync($"ip -n {NameOf(host)} addr add {AddressOf(host)}/24 dev eth0");
            await RunAsync($"ip -n {NameOf(host)} link set lo up");
            await RunAsync($"ip -n {NameOf(host)} link set eth0 up");
        }

        Name();
    }

    private static async Task RunAsync(string command) => Assert.Null(await TryAsync(command));

    /// <summary>Runs a command, and returns null or what is wrong.</summary>
    private static async Task<string?> TryAsync(string command)
    {
        var words = command.Split(' ');
        try
        {
            using var process = Process.Start(new ProcessStartInfo(words[0], words[1..]) { RedirectStandardError = true })!;
            var complaints = await process.StandardError.ReadToEndAsync();
            await process.WaitForExitAsync();
            return process.ExitCode == 0 ? null : $"{command}: {complaints.Trim()}";
        }
        catch (System.ComponentModel.Win32Exception missing)
        {
            return missing.Message;
        }
    }
}
