using System.Diagnostics.Metrics;
using System.Net;
using System.Threading.Channels;
using Failover.Diagnostics;
using Failover.Leaderships;
using Failover.Transport;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Failover.Hosting;

/// <summary>
/// An in-process cluster that simulates a crash and a graceful shutdown, so that those code paths are JIT-compiled. It opens no port, and
/// does not appear in the application's logs, metrics or traces.
/// </summary>
internal sealed class WarmUpCluster : IAsyncDisposable
{
    public const string Election = "warm-up";

    /// <summary>The time that members need to open the idle connections that confirm a crash.</summary>
    private static readonly TimeSpan UntilWatched = TimeSpan.FromMilliseconds(800);

    /// <summary>
    /// How long a leader takes to stop. If it finished before its host awaited it, the waiting code would not be compiled.
    /// </summary>
    private static readonly TimeSpan UntilAwaited = TimeSpan.FromMilliseconds(100);

    private static readonly IPEndPoint[] Voters = [AddressOf(1), AddressOf(2), AddressOf(3)];

    private static readonly IPEndPoint[] Candidates = [AddressOf(4), AddressOf(5), AddressOf(6)];

    private readonly MemoryNetwork _network = new();
    private readonly WarmUpDirectory _directory = new();
    private readonly Dictionary<IPEndPoint, ServiceProvider> _members = [];
    private readonly Channel<IPEndPoint> _leaders = Channel.CreateUnbounded<IPEndPoint>();

    /// <summary>Runs both scenarios, and waits for a successor after each.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        FailoverActivity.SuppressInCurrentFlow();
        foreach (var address in Voters.Concat(Candidates))
        {
            cancellationToken.ThrowIfCancellationRequested();
            await StartAsync(address, cancellationToken).ConfigureAwait(false);
        }

        var crashing = await _leaders.Reader.ReadAsync(cancellationToken).ConfigureAwait(false);
        await Task.Delay(UntilWatched, TimeProvider.System, cancellationToken).ConfigureAwait(false);

        // Also crash a voter, because a real leader may be one, and its Raft streams then end with it.
        // On a busy machine, the voters may have no coordinator at this moment.
        var voter = Voters.First(address => MemberAt(address).Coordinator != NameOf(address));
        await Task.WhenAll(CrashAsync(crashing), CrashAsync(voter)).ConfigureAwait(false);

        var stopping = await _leaders.Reader.ReadAsync(cancellationToken).ConfigureAwait(false);
        await new WarmUpHost(MemberAt(stopping)).RunAsync(cancellationToken).ConfigureAwait(false);
        await _leaders.Reader.ReadAsync(cancellationToken).ConfigureAwait(false);
    }

    public async ValueTask DisposeAsync()
    {
        // Stop the voters last, because the other members need them to close their sessions.
        foreach (var member in _members.OrderByDescending(member => member.Key.Port))
        {
            await member.Value.DisposeAsync().ConfigureAwait(false);
        }

        _directory.Dispose();
    }

    private static IPEndPoint AddressOf(int port) => new(IPAddress.Loopback, port);

    private static string NameOf(IPEndPoint address) => $"n{address.Port}";

    private Task CrashAsync(IPEndPoint address)
    {
        _network.Refuse(address);
        return MemberAt(address).AbortAsync(onStopped: () => { });
    }

    private async Task StartAsync(IPEndPoint address, CancellationToken cancellationToken)
    {
        var services = new ServiceCollection();
        services.AddSingleton<IClusterNetwork>(_network);
        services.AddSingleton<IMeterFactory, IsolatedMeterFactory>();
        services.AddSingleton<IProcessTerminator, NullTerminator>();
        services.AddLogging(logging => logging.AddProvider(new DiscardingLogger()));
        services.AddScoped(_ => new Leader(() => _leaders.Writer.TryWrite(address)));
        var failover = services.AddFailover(options =>
        {
            options.Member = NameOf(address);
            if (Voters.Contains(address))
            {
                foreach (var voter in Voters)
                {
                    options.Members[NameOf(voter)] = voter.ToString();
                }

                options.DataDirectory = Path.Combine(_directory.Path, options.Member);
            }
            else
            {
                options.Join.Add(Voters[0].ToString());
                options.ListenAddress = address.ToString();
            }
        });
        if (Candidates.Contains(address))
        {
            failover.AddElection(Election).AddLeaderService<Leader>(Election).AddLeaderHostedService<HostedLeader>(Election)
                .AddLeaderLoop<Round>(Election, TimeSpan.FromHours(1));
        }

        _members.Add(address, services.BuildServiceProvider());
        await MemberAt(address).StartingAsync(cancellationToken).ConfigureAwait(false);
        await MemberAt(address).StartedAsync(cancellationToken).ConfigureAwait(false);
    }

    private FailoverHostedService MemberAt(IPEndPoint address) => _members[address].GetRequiredService<FailoverHostedService>();

    private sealed class Leader(Action onStarted) : LeaderService
    {
        protected internal override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
        {
            onStarted();
            await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await Task.Delay(UntilAwaited, TimeProvider.System, CancellationToken.None).ConfigureAwait(false);
            lost.ThrowIfCancellationRequested();
        }
    }

    /// <summary>Compiles the code that runs a hosted service on the leader, which is the same for every service.</summary>
    private sealed class HostedLeader : BackgroundService
    {
        protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
            Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, stoppingToken);
    }

    /// <summary>Compiles the code that runs a loop.</summary>
    private sealed class Round : ILeaderRound
    {
        public Task RunAsync(Leadership leadership, CancellationToken lost) => Task.Delay(UntilAwaited, TimeProvider.System, lost);
    }

    /// <summary>Keeps these metrics away from listeners of the <c>Failover</c> meter.</summary>
    private sealed class IsolatedMeterFactory : IMeterFactory
    {
        public Meter Create(MeterOptions options) => new($"{options.Name}.WarmUp");

        public void Dispose()
        {
        }
    }

    /// <summary>A warm-up failure must never terminate the process.</summary>
    private sealed class NullTerminator : IProcessTerminator
    {
        public void Terminate(string message, TimeSpan flushTimeout)
        {
        }
    }

    /// <summary>Formats messages, so that the formatting code is also compiled, and discards them.</summary>
    private sealed class DiscardingLogger : ILoggerProvider, ILogger
    {
        public ILogger CreateLogger(string categoryName) => this;

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter) =>
            formatter(state, exception);

        public void Dispose()
        {
        }
    }
}
