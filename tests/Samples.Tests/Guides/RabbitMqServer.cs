using System.Collections.Concurrent;
using System.Diagnostics;
using Failover.Testing;
using RabbitMQ.Client;
using RabbitMQ.Client.Exceptions;

namespace Samples.Tests.Guides;

/// <summary>A private RabbitMQ node with its own port mapper (epmd), both on loopback. It starts when a test first connects.</summary>
public sealed class RabbitMqServer : IAsyncDisposable
{
    // Debian's wrapper in /usr/sbin would switch to the system's account and directories.
    private const string Program = "/usr/lib/rabbitmq/bin/rabbitmq-server";

    /// <summary>The node's startup is CPU-bound, and can take more than a minute while other tests start their clusters.</summary>
    private static readonly TimeSpan StartTimeout = TimeSpan.FromMinutes(5);

    private readonly TempDirectory _folder = new();
    private readonly ReservedPort _amqp = new();
    private readonly ReservedPort _distribution = new();
    private readonly ReservedPort _epmd = new();
    private readonly Stack<Process> _processes = [];
    private readonly ConcurrentQueue<string?> _output = [];
    private Task? _started;

    public ConnectionFactory Factory => new() { HostName = "127.0.0.1", Port = _amqp.Number };

    public IReadOnlyList<int> Ports => [_amqp.Number, _distribution.Number, _epmd.Number];

    public async Task<IConnection> ConnectAsync()
    {
        Requires.Linux("RabbitMQ");
        Assert.SkipUnless(File.Exists(Program), "Requires the package rabbitmq-server.");
        await (_started ??= StartAsync());
        return await Factory.CreateConnectionAsync(TestContext.Current.CancellationToken);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var process in _processes)
        {
            process.Kill(entireProcessTree: true);
            await process.WaitForExitAsync(CancellationToken.None);
            process.Dispose();
        }

        _amqp.Dispose();
        _distribution.Dispose();
        _epmd.Dispose();
        _folder.Dispose();
    }

    private async Task StartAsync()
    {
        // Erlang would start epmd as a daemon that outlives the tests.
        Start(new ProcessStartInfo("epmd", ["-address", "127.0.0.1", "-port", $"{_epmd.Number}"]));
        var node = Start(new ProcessStartInfo(Program)
        {
            Environment =
            {
                ["HOME"] = _folder.FullName,
                ["ERL_EPMD_ADDRESS"] = "127.0.0.1",
                ["ERL_EPMD_PORT"] = $"{_epmd.Number}",

                // Unlike RabbitMQ's own settings, these also apply to the temporary nodes of its startup.
                ["ERL_AFLAGS"] = "-start_epmd false -kernel inet_dist_use_interface {127,0,0,1}",
                ["RABBITMQ_NODENAME"] = "recipes@localhost",
                ["RABBITMQ_NODE_IP_ADDRESS"] = "127.0.0.1",
                ["RABBITMQ_NODE_PORT"] = $"{_amqp.Number}",
                ["RABBITMQ_DIST_PORT"] = $"{_distribution.Number}",
                ["RABBITMQ_MNESIA_BASE"] = _folder.PathOf("data"),
                ["RABBITMQ_LOG_BASE"] = _folder.PathOf("log"),

                // These files do not exist, and replace those of the machine.
                ["RABBITMQ_CONF_ENV_FILE"] = _folder.PathOf("rabbitmq-env.conf"),
                ["RABBITMQ_CONFIG_FILE"] = _folder.PathOf("rabbitmq"),
                ["RABBITMQ_CONFIG_FILES"] = _folder.PathOf("conf.d"),
                ["RABBITMQ_ADVANCED_CONFIG_FILE"] = _folder.PathOf("advanced.config"),
                ["RABBITMQ_ENABLED_PLUGINS_FILE"] = _folder.PathOf("enabled_plugins"),
            },
        });

        await Eventually.TrueAsync("RabbitMQ accepts no connection", () => AcceptsConnectionAsync(node), StartTimeout);
    }

    private async Task<bool> AcceptsConnectionAsync(Process node)
    {
        Assert.False(node.HasExited, $"RabbitMQ has exited:\n{string.Join('\n', _output)}");
        try
        {
            await using var connection = await Factory.CreateConnectionAsync(TestContext.Current.CancellationToken);
            return true;
        }
        catch (BrokerUnreachableException)
        {
            return false;
        }
    }

    private Process Start(ProcessStartInfo start)
    {
        start.WorkingDirectory = _folder.FullName;
        start.RedirectStandardOutput = start.RedirectStandardError = true;
        var process = Process.Start(start)!;
        _processes.Push(process);
        process.OutputDataReceived += (_, line) => _output.Enqueue(line.Data);
        process.ErrorDataReceived += (_, line) => _output.Enqueue(line.Data);
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
        return process;
    }
}
