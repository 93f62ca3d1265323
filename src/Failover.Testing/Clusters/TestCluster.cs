using System.Globalization;
using Failover.Leaderships;
using Failover.Operations;
using Failover.Shared;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Failover.Testing;

/// <summary>
/// An in-process cluster for testing applications. Each member is a real host with a real log in a temporary directory. Only the network is
/// simulated, and it supports fault injection (see <see cref="Network"/>). Not thread-safe.
/// </summary>
/// <example>
/// <code>
/// await using var cluster = new TestCluster(3, failover => failover.AddElection("orders").AddLeaderService&lt;Dispatcher&gt;("orders"));
/// await cluster.StartAsync();
/// var leader = await cluster.WaitForLeaderAsync("orders");
/// await cluster.CrashAsync(leader.Name);
/// var next = await cluster.WaitForLeaderAsync("orders");
/// </code>
/// </example>
public sealed class TestCluster : IAsyncDisposable
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(5);

    private readonly string _directory = Directory.CreateTempSubdirectory("failover-test-").FullName;
    private readonly SortedDictionary<string, TestMember> _members = new(StringComparer.Ordinal);
    private readonly Action<IFailoverBuilder> _configure;
    private readonly Action<FailoverOptions> _options;
    private readonly string[] _names;

    /// <summary>Creates the cluster. Call <see cref="StartAsync()"/> to start it.</summary>
    /// <param name="size">The number of voters, which are named n1, n2 and so on.</param>
    /// <param name="configure">Adds elections, leader services and handlers to each member.</param>
    /// <param name="options">Configures each member after the cluster's own settings are applied, or null for the defaults.</param>
    public TestCluster(int size, Action<IFailoverBuilder> configure, Action<FailoverOptions>? options = null)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(size);
        _names = [.. Enumerable.Range(1, size).Select(number => string.Create(CultureInfo.InvariantCulture, $"n{number}"))];
        _configure = configure;
        _options = options ?? (_ => { });
    }

    /// <summary>The network between the members. Use it to inject faults.</summary>
    public InMemoryNetwork Network { get; } = new();

    /// <summary>The names of all voters.</summary>
    public IReadOnlyList<string> Names => _names;

    /// <summary>The running members.</summary>
    public IEnumerable<TestMember> Running => _members.Values.Where(member => !member.IsGone);

    /// <summary>The timeout of the wait methods. Default: 60 s.</summary>
    public TimeSpan Patience { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>Gets the most recently started instance of a member.</summary>
    /// <param name="name">The member's name.</param>
    /// <exception cref="KeyNotFoundException">No member of that name has been started.</exception>
    public TestMember this[string name] => _members.GetValueOrDefault(name) ?? throw new KeyNotFoundException(
        $"No member '{name}' has been started. Call StartAsync for the voters ({string.Join(", ", _names)}), or JoinAsync for another.");

    /// <summary>Returns a member's data directory, which is deleted when the cluster is disposed.</summary>
    /// <param name="name">The member's name.</param>
    public string DataDirectory(string name) => Path.Combine(_directory, name);

    /// <summary>Starts all voters. Does not wait for a leader.</summary>
    public Task StartAsync() => Task.WhenAll(_names.Select(StartAsync));

    /// <summary>Starts a voter, or restarts it with its existing data after a crash or stop.</summary>
    /// <param name="name">The member's name.</param>
    public Task StartAsync(string name) => StartAsync(name, options =>
    {
        options.DataDirectory = DataDirectory(name);
        foreach (var member in _names)
        {
            options.Members[member] = Network.AddressOf(member).ToString()!;
        }
    });

    /// <summary>Starts a non-voting member that joins the cluster, or restarts it after a crash or stop.</summary>
    /// <param name="name">The member's name, which must not be one of <see cref="Names"/>.</param>
    public Task JoinAsync(string name) => StartAsync(name, options =>
    {
        options.ListenAddress = Network.AddressOf(name).ToString();
        foreach (var member in _names)
        {
            options.Join.Add($"{member}={Network.AddressOf(member)}");
        }
    });

    private async Task StartAsync(string name, Action<FailoverOptions> configureMembership)
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Services.AddSingleton(Network.For(name));
        builder.Services.AddSingleton<IProcessTerminator, LoggingTerminator>();
        _configure(builder.Services.AddFailover(options =>
        {
            options.Member = name;
            options.IsInTestCluster = true;
            configureMembership(options);
            _options(options);
        }));
        var lastError = new LastError();
        builder.Services.AddSingleton<ILoggerProvider>(lastError);
        var member = new TestMember(name, builder.Build(), lastError);
        lock (_members)
        {
            _members[name] = member;
        }

        await member.StartAsync().ConfigureAwait(false);
    }

    /// <summary>Simulates SIGKILL: the member's connections are reset, new ones are refused, and no leadership is released.</summary>
    /// <param name="name">The member's name.</param>
    public async Task CrashAsync(string name)
    {
        var member = this[name];

        // A killed process has already stopped acting when its port starts refusing connections. To match that, stop the member's services
        // first, and pause its traffic so that nothing they or its session send is delivered.
        Network.Pause(name);
        await member.AbortAsync(() => Network.Crash(name)).ConfigureAwait(false);
    }

    /// <summary>Stops a member's host gracefully, so that it releases its leaderships and ends its session.</summary>
    /// <param name="name">The member's name.</param>
    public Task StopAsync(string name) => this[name].StopAsync();

    /// <summary>Waits until a running member is the leader, and returns that member. Members without the election are ignored.</summary>
    /// <param name="election">The name of the election.</param>
    /// <param name="afterTerm">Leaderships in this term or an earlier one are ignored.</param>
    /// <exception cref="ArgumentException">No running member has the election, and it does not belong to a group.</exception>
    /// <exception cref="TimeoutException">No leader is elected within <see cref="Patience"/>.</exception>
    public async Task<TestMember> WaitForLeaderAsync(string election, long afterTerm = 0)
    {
        TestMember? leader = null;
        await WaitForMembersAsync(
            () => (leader = FindLeader(election, afterTerm)) is not null,
            () =>
                $"election '{ElectionNames.Display(election)}' has no leader after term {afterTerm}: " +
                $"{string.Join("; ", Running.Select(member => DescribeView(member, election)))}{DescribeUnknown(election)}")
                    .ConfigureAwait(false);
        return leader!;
    }

    /// <summary>Waits until a running member is the leader of one key of a group, and returns that member.</summary>
    /// <param name="group">The name of the election group.</param>
    /// <param name="key">The key, exactly as it was joined.</param>
    /// <param name="afterTerm">Leaderships in this term or an earlier one are ignored.</param>
    /// <exception cref="TimeoutException">No leader is elected within <see cref="Patience"/>.</exception>
    public Task<TestMember> WaitForKeyAsync(string group, string key, long afterTerm = 0) =>
        WaitForLeaderAsync(new ElectionKey(group, key).Election, afterTerm);

    /// <summary>Waits until every running member has joined a key of a group, and is eligible for promotion.</summary>
    /// <param name="group">The name of the election group.</param>
    /// <param name="key">The key, exactly as it was joined.</param>
    /// <exception cref="TimeoutException">A member is not eligible within <see cref="Patience"/>.</exception>
    public Task WaitForCandidatesAsync(string group, string key) => WaitForCandidatesAsync(new ElectionKey(group, key).Election);

    /// <summary>
    /// Waits until every running member is eligible for promotion. The first leader can be elected before all members have joined. Every
    /// member must be a candidate in the election, and must not be drained or unhealthy.
    /// </summary>
    /// <param name="election">The name of the election.</param>
    /// <exception cref="TimeoutException">A member is not eligible within <see cref="Patience"/>.</exception>
    public async Task WaitForCandidatesAsync(string election)
    {
        Explanation? seen = null;
        string? problem = null;
        await WaitForMembersAsync(
            async () =>
            {
                try
                {
                    seen = await Running.First().Host.Services.GetRequiredService<IFailoverOperations>().ExplainAsync(election)
                        .ConfigureAwait(false);
                    problem = null;
                }
                catch (FailoverException error)
                {
                    // There is currently no coordinator.
                    problem = error.Message;
                }

                return problem is null && seen?.Candidates.Count(candidate => candidate.Rank is not null) == Running.Count();
            },
            Describe).ConfigureAwait(false);

        string Describe()
        {
            var shown = ElectionNames.Display(election);
            if (problem is not null)
            {
                return $"'{Running.First().Name}' cannot list the candidates of '{shown}': {problem}";
            }

            if (seen is null)
            {
                return $"there is no election '{shown}'{DescribeUnknown(election)}";
            }

            return $"not all {Running.Count()} members are eligible to lead '{shown}': " +
                string.Join("; ", seen.Candidates.Select(candidate => $"{candidate.Member}: {candidate.Excluded ?? "eligible"}"));
        }
    }

    /// <summary>
    /// Waits until every partition of a set has a leader and the running members' shares differ by at most one. Every running member must
    /// be able to lead the set. Set a short <see cref="ElectionOptions.BalanceDelay"/> if members join or return during the test.
    /// </summary>
    /// <param name="set">The name of the partition set.</param>
    /// <returns>The owner of each partition, by index.</returns>
    /// <exception cref="TimeoutException">The set is not balanced within <see cref="Patience"/>.</exception>
    public async Task<IReadOnlyList<TestMember>> WaitForPartitionsAsync(string set)
    {
        (TestMember Member, IReadOnlyList<PartitionInfo> Partitions)[] shares = [];
        await WaitForMembersAsync(
            () =>
            {
                shares = [.. Running.Select(member => (member, member.GetPartitions(set)))];
                PartitionInfo[] led = [.. shares.SelectMany(share => share.Partitions)];
                return led is [{ Count: var count }, ..]
                    && led.Length == count
                    && led.Distinct().Count() == count
                    && shares.Max(share => share.Partitions.Count) - shares.Min(share => share.Partitions.Count) <= 1;
            },
            () => $"the partitions of '{set}' are not all led and balanced: " +
                string.Join(", ", shares.Select(share => $"{share.Member.Name} leads {share.Partitions.Count}"))).ConfigureAwait(false);
        return
        [
            .. from share in shares
               from partition in share.Partitions
               orderby partition.Index
               select share.Member,
        ];
    }

    /// <summary>
    /// Waits until every election that a running member has joined in a group has a leader, and the running members' shares differ by at
    /// most one. All must have joined the same keys. Set a short <see cref="ElectionOptions.BalanceDelay"/>, because the first member to
    /// join an election leads it. If the group has a key source, this first waits until every running member has read it.
    /// </summary>
    /// <param name="group">The name of the election group.</param>
    /// <returns>The leader of each election, by key.</returns>
    /// <exception cref="TimeoutException">The group is not read and balanced within <see cref="Patience"/>.</exception>
    public async Task<IReadOnlyDictionary<string, TestMember>> WaitForGroupAsync(string group)
    {
        TestMember[] unread = [];
        (TestMember Member, string[] Keys)[] shares = [];
        await WaitForMembersAsync(
            () =>
            {
                unread = [.. Running.Where(member => member.Groups.GetUnreadGroups().Contains(group, StringComparer.OrdinalIgnoreCase))];
                if (unread.Length > 0)
                {
                    return false;
                }

                var joined = Running.ToDictionary(member => member, member => member.Groups.GetJoined(group));
                shares = [.. joined.Select(own => (own.Key, own.Value.Where(one => one.IsLeader).Select(one => one.Key.Key).ToArray()))];
                var keys = joined.Values.SelectMany(own => own).Select(one => one.Key.Key).ToHashSet();
                return shares.Sum(share => share.Keys.Length) == keys.Count
                    && keys.SetEquals(shares.SelectMany(share => share.Keys))
                    && shares.Max(share => share.Keys.Length) - shares.Min(share => share.Keys.Length) <= 1;
            },
            () => unread.Length > 0
                ? $"the key source of '{group}' has not been read by {string.Join(", ", unread.Select(member => member.Name))}"
                : $"the elections of '{group}' are not all led and balanced: " +
                    string.Join(", ", shares.Select(share => $"{share.Member.Name} leads {share.Keys.Length}"))).ConfigureAwait(false);
        return shares.SelectMany(share => share.Keys, (share, key) => (key, share.Member)).ToDictionary();
    }

    /// <summary>Waits until a condition is true, polling every 5 ms.</summary>
    /// <param name="condition">The condition.</param>
    /// <param name="describe">Describes the unmet condition for the exception message.</param>
    /// <exception cref="TimeoutException">
    /// The condition is not met within <see cref="Patience"/>. The message includes the last error that each member logged.
    /// </exception>
    public Task WaitUntilAsync(Func<bool> condition, Func<string> describe)
    {
        ArgumentNullException.ThrowIfNull(condition);
        ArgumentNullException.ThrowIfNull(describe);
        return PollAsync(() => Task.FromResult(condition()), describe);
    }

    /// <summary>Aborts all members and deletes their data.</summary>
    public async ValueTask DisposeAsync()
    {
        // Pause all traffic first, so that members do not log each other's shutdown as a fault.
        var running = Running.ToArray();
        foreach (var member in running)
        {
            Network.Pause(member.Name);
        }

        await Task.WhenAll(running.Select(member => CrashAsync(member.Name))).ConfigureAwait(false);
        for (var attempt = 1; Directory.Exists(_directory); attempt++)
        {
            try
            {
                Directory.Delete(_directory, recursive: true);
            }
            catch (IOException) when (attempt < 100)
            {
                // An aborted log may still be writing a file while its directory is deleted.
                await Task.Delay(TimeSpan.FromMilliseconds(50), TimeProvider.System).ConfigureAwait(false);
            }
        }
    }

    private Task WaitForMembersAsync(Func<bool> condition, Func<string> describe) =>
        WaitForMembersAsync(() => Task.FromResult(condition()), describe);

    /// <summary>Waits for a condition that has no meaning without a running member.</summary>
    private Task WaitForMembersAsync(Func<Task<bool>> condition, Func<string> describe) => PollAsync(
        () => Running.Any() ? condition() : Task.FromResult(false), () => Running.Any() ? describe() : "no member is running");

    private TestMember? FindLeader(string election, long afterTerm)
    {
        // Unlike the key of a group, an ordinary election cannot be joined later. Its lookup throws an error that explains the name.
        if (NameSyntax.GroupOf(election) is null && Running.All(member => member.FindElection(election) is null))
        {
            _ = Running.FirstOrDefault()?.Election(election);
        }

        return Running.FirstOrDefault(member => member.FindElection(election)?.Leadership is { } held && held.Term > afterTerm);
    }

    private static string DescribeView(TestMember member, string election) =>
        member.FindElection(election) is { } joined ? $"{member.Name} sees {joined.Current}" : $"{member.Name} has not joined it";

    private string DescribeUnknown(string election)
    {
        var operations = Running.First().Host.Services.GetRequiredService<IFailoverOperations>();
        return operations.FindElection(election) is null
            && ElectionNames.Hint(election, operations.Status.Elections.Select(known => known.Name)) is { } hint
                ? $"; {hint}"
                : "";
    }

    private string DescribeLikelyCause() => _members.Count == 0
        ? " The cluster has not been started; call StartAsync first."
        : string.Concat(
            from member in _members.Values
            let error = member.LastError.Text
            where error is not null
            group member.Name by error into alike
            select $"{Environment.NewLine}Last error of {string.Join(", ", alike)}: {alike.Key}");

    private async Task PollAsync(Func<Task<bool>> condition, Func<string> describe)
    {
        using var timer = new PeriodicTimer(PollInterval);
        var started = TimeProvider.System.GetTimestamp();
        while (!await condition().ConfigureAwait(false))
        {
            if (TimeProvider.System.GetElapsedTime(started) > Patience)
            {
                throw new TimeoutException($"After {Patience.TotalSeconds:F0} s, {describe()}.{DescribeLikelyCause()}");
            }

            await timer.WaitForNextTickAsync().ConfigureAwait(false);
        }
    }
}
