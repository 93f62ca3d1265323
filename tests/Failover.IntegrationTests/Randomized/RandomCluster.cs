using System.Net;
using Failover.Testing;

namespace Failover.IntegrationTests.Randomized;

/// <summary>Five members with a data directory and two without, and what an operator can do with them. Not thread-safe.</summary>
internal sealed class RandomCluster : IAsyncDisposable
{
    private readonly TestCluster _cluster;
    private readonly Journal _journal;
    private readonly SafetyChecker _safety;
    private readonly List<MemberInstance> _instances = [];

    /// <summary>The members that are configured with <c>Members</c>. All others use <c>Join</c>.</summary>
    private readonly HashSet<string> _bootstrapping;

    /// <summary>The addresses of the members that have moved.</summary>
    private readonly Dictionary<string, IPEndPoint> _moved = [];
    private int _commands;

    /// <summary>Creates the cluster. <paramref name="register"/> adds an application to each member that starts.</summary>
    public RandomCluster(
        int initialVoters, Journal journal, SafetyChecker safety, Action<MemberInstance, IFailoverBuilder>? register = null)
    {
        (_journal, _safety) = (journal, safety);
        _cluster = new TestCluster(
            initialVoters,
            failover =>
            {
                _instances[^1].Configure(failover);
                register?.Invoke(_instances[^1], failover);
            },
            Configure);
        _bootstrapping = [.. _cluster.Names];
    }

    public static IReadOnlyList<string> Elections { get; } = ["orders", "reports"];

    /// <summary>The members that have a data directory, and can therefore vote.</summary>
    public static IReadOnlyList<string> Servers { get; } = ["n1", "n2", "n3", "n4", "n5"];

    public static IReadOnlyList<string> Names { get; } = [.. Servers, "w1", "w2"];

    public InMemoryNetwork Network => _cluster.Network;

    /// <summary>Every run of every member, including disposed ones.</summary>
    public IReadOnlyList<MemberInstance> Instances => _instances;

    public IEnumerable<MemberInstance> Running =>
        _instances.Where(member => member.IsRunning).OrderBy(member => member.Name, StringComparer.Ordinal);

    /// <summary>The voters according to the running member that has applied the most entries.</summary>
    public IReadOnlyList<string> Voters => [.. Running.MaxBy(member => member.State.Index)?.State.Voters ?? _cluster.Names];

    public string? Coordinator => Running.FirstOrDefault(member => member.Operations.Status.Coordinator == member.Name)?.Name;

    public MemberInstance? Find(string name) => Running.FirstOrDefault(member => member.Name == name);

    public string DataDirectory(string name) => _cluster.DataDirectory(name);

    /// <summary>Starts a member unless it is running, and returns whether it runs.</summary>
    /// <param name="name">The member.</param>
    /// <param name="mayStop">See <see cref="MemberInstance.MayStop"/>; it may also reject the start.</param>
    public async Task<bool> StartAsync(string name, bool mayStop = false)
    {
        if (Find(name) is not null)
        {
            return true;
        }

        var member = new MemberInstance(name, _instances.Count(other => other.Name == name) + 1, _journal, _safety) { MayStop = mayStop };
        _instances.Add(member);
        member.Disk.Attach();
        try
        {
            await (Servers.Contains(name) ? _cluster.StartAsync(name) : _cluster.JoinAsync(name));
            member.OnStarted(_cluster[name]);
            return true;
        }
        catch (Exception error)
        {
            _journal.Log($"{member} failed to start: {error}");
            if (!mayStop || error is not DataDirectoryException)
            {
                _journal.Report("a member starts with the data that it left", $"{member}: {error}");
            }

            return false;
        }
    }

    /// <summary>Restarts the members that have failed or are down, as a service manager would.</summary>
    public async Task StartMissingAsync()
    {
        await StopFailedAsync();
        foreach (var name in Names)
        {
            await StartAsync(name);
        }
    }

    /// <summary>Stops the hosts whose member has failed, as the application's <c>RunAsync</c> would.</summary>
    public async Task StopFailedAsync()
    {
        foreach (var member in Running.Where(member => member.Failure is not null).ToArray())
        {
            _journal.Step($"{member} has failed");
            await StopAsync(member.Name);
        }
    }

    public Task StopAsync(string name) => EndAsync(name, _cluster.StopAsync);

    public Task CrashAsync(string name) => EndAsync(name, _cluster.CrashAsync);

    /// <summary>Gives a member that is down an empty data directory.</summary>
    public void Wipe(string name)
    {
        if (Directory.Exists(DataDirectory(name)))
        {
            Directory.Delete(DataDirectory(name), recursive: true);
        }
    }

    /// <summary>Configures a member with <c>Join</c> from its next start on.</summary>
    public void SwitchToJoin(string name) => _bootstrapping.Remove(name);

    /// <summary>Gives a member another port, in its own settings and in those of the others, from their next start on.</summary>
    public void Move(string name) => _moved[name] = new IPEndPoint(AddressOf(name).Address, AddressOf(name).Port + 1);

    public void RestoreInitialSettings() => _bootstrapping.UnionWith(_cluster.Names);

    public OperatorNote NextNote() => new("operator", "randomized test", $"command-{++_commands}", "test");

    /// <summary>Sends a command through a member. Under faults any outcome is acceptable, including none.</summary>
    public async Task<OperatorOutcome> ExecuteAsync(MemberInstance member, OperatorCommand command)
    {
        var result = await member.Operations.ExecuteAsync(command);
        _journal.Log($"{command.By.Key} ({command.GetType().Name} at {member}): {result.Outcome}, {result.Message}");
        return result.Outcome;
    }

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    private async Task EndAsync(string name, Func<string, Task> end)
    {
        if (Find(name) is not { } member)
        {
            return;
        }

        if (member.Failure is { } failure && !member.MayStop && !member.Disk.HasFailed)
        {
            _journal.Report("a member fails only if its disk does", failure);
        }

        await end(name);
    }

    private IPEndPoint AddressOf(string name) => _moved.GetValueOrDefault(name) ?? (IPEndPoint)Network.AddressOf(name);

    private void Configure(FailoverOptions options)
    {
        var name = options.Member!;
        options.OperationTimeout = TimeSpan.FromSeconds(3);
        options.Quarantine.AfterResignation = TimeSpan.FromSeconds(1);
        foreach (var voter in _moved.Keys.Where(options.Members.ContainsKey))
        {
            options.Members[voter] = AddressOf(voter).ToString();
        }

        if (_moved.TryGetValue(name, out var moved))
        {
            options.ListenAddress = options.ClusterAddress = moved.ToString();
        }

        if (!_bootstrapping.Contains(name))
        {
            options.ListenAddress = AddressOf(name).ToString();
            options.Members.Clear();
            options.Join.Clear();
            foreach (var server in Servers.Where(server => server != name))
            {
                options.Join.Add(AddressOf(server).ToString());
            }
        }
    }
}
