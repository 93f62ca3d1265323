using Failover.Configuration;
using Failover.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Failover.Testing;

/// <summary>
/// One instance of a <see cref="TestCluster"/> member: a complete host in this process. A restart creates a new instance.
/// </summary>
public sealed class TestMember
{
    internal TestMember(string name, IHost host, LastError lastError)
    {
        Name = name;
        Host = host;
        LastError = lastError;
    }

    /// <summary>The member's name.</summary>
    public string Name { get; }

    /// <summary>The member's host, with its services.</summary>
    public IHost Host { get; }

    /// <summary>Whether the member has crashed, stopped or failed to start.</summary>
    public bool IsGone { get; private set; }

    /// <summary>The coordinator known to this member, or null.</summary>
    public string? Coordinator => Host.Services.GetRequiredService<IFailoverCluster>().Coordinator;

    /// <summary>Joins and leaves the elections of this member's groups.</summary>
    public IElectionGroups Groups => Host.Services.GetRequiredService<IElectionGroups>();

    internal LastError LastError { get; }

    /// <summary>Returns this member's view of an election.</summary>
    /// <param name="name">The name of the election.</param>
    public ILeaderElection Election(string name) => Host.Services.GetRequiredService<ILeaderElectionFactory>().Get(name);

    /// <summary>Returns this member's view of the election of a key that it has joined.</summary>
    /// <param name="group">The name of the election group.</param>
    /// <param name="key">The key, exactly as it was joined.</param>
    public ILeaderElection Election(string group, string key) => Election(new ElectionKey(group, key).Election);

    /// <summary>Returns the partitions of a set that this member leads at this instant, ordered by index.</summary>
    /// <param name="set">The name of the partition set.</param>
    /// <exception cref="ArgumentException">The member has not registered the set.</exception>
    public IReadOnlyList<PartitionInfo> GetPartitions(string set) =>
        Host.Services.GetRequiredService<ClusterSettings>().PartitionSets.TryGetValue(set, out var registered)
            ? [.. registered.Partitions.Where(partition => Election(partition.Election).IsLeader)]
            : throw new ArgumentException(
                $"{Name} has no partition set '{set}'. Call AddPartitionedLeaderService or AddPartitionSet.", nameof(set));

    /// <summary>Returns the election, or null if this member has not registered or joined it.</summary>
    internal ILeaderElection? FindElection(string name) => Host.Services.GetRequiredService<ILeaderElectionFactory>().Find(name);

    /// <summary>Starts the host, and marks the member as gone if that fails.</summary>
    internal async Task StartAsync()
    {
        try
        {
            await Host.StartAsync().ConfigureAwait(false);
        }
        catch
        {
            IsGone = true;
            Host.Dispose();
            throw;
        }
    }

    internal async Task StopAsync()
    {
        IsGone = true;
        try
        {
            await Host.StopAsync().ConfigureAwait(false);
        }
        finally
        {
            Host.Dispose();
        }
    }

    /// <summary>Simulates a kill: no leadership is released, and the session is not closed.</summary>
    internal async Task AbortAsync(Action onStopped)
    {
        IsGone = true;
        await Host.Services.GetRequiredService<FailoverHostedService>().AbortAsync(onStopped).ConfigureAwait(false);
        Host.Dispose();
    }
}
