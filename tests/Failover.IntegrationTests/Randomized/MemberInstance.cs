using Failover.Leaderships;
using Failover.Membership;
using Failover.Testing;
using Failover.Transport;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Failover.IntegrationTests.Randomized;

/// <summary>One run of a member from start to disposal, the equivalent of a process, with its instruments.</summary>
internal sealed class MemberInstance(string name, int number, Journal journal, SafetyChecker safety) : IProcessTerminator
{
    private TestMember? _member;
    private ClusterFeed? _feed;
    private string? _termination;

    public string Name => name;

    public FaultyDisk Disk { get; } = new();

    public JournalLogger Logger { get; } = new(journal, $"{name}#{number}");

    /// <summary>Null until the host is configured.</summary>
    public TrafficMeter? Traffic { get; private set; }

    /// <summary>Whether stopping itself is correct for this member, as for a voter of an abandoned history.</summary>
    public bool MayStop { get; init; }

    public bool IsRunning => _member is { IsGone: false };

    /// <summary>Unlike the opposite of <see cref="IsRunning"/>, this is false while the host starts.</summary>
    public bool HasEnded => _member is { IsGone: true };

    public AppliedState State => new(_feed!);

    public IFailoverOperations Operations => _member!.Operations();

    /// <summary>Why the member has asked its host to stop, or null if it has not.</summary>
    public string? Failure => _termination
        ?? (_member!.Host.Services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping.IsCancellationRequested
            ? Logger.FirstError ?? "no error was logged"
            : null);

    public Leadership? LeadershipOf(string election) => _member!.Election(election).Leadership;

    public void Configure(IFailoverBuilder failover)
    {
        var services = failover.Services;
        var network = (IClusterNetwork)services.Last(service => service.ServiceType == typeof(IClusterNetwork)).ImplementationInstance!;
        services.Replace(ServiceDescriptor.Singleton<IClusterNetwork>(Traffic = new TrafficMeter(network)));
        services.Replace(ServiceDescriptor.Singleton<IProcessTerminator>(this));
        services.AddSingleton(this).AddSingleton(safety).AddLogging(logging => logging.AddProvider(Logger));
        foreach (var election in RandomCluster.Elections)
        {
            failover.AddElection(election).AddLeaderService<CheckedService>(election);
        }
    }

    public void OnStarted(TestMember member)
    {
        (_member, _feed) = (member, member.Host.Services.GetRequiredService<ClusterFeed>());
        _ = WatchAsync(_feed);
    }

    public void Terminate(string message, TimeSpan flushTimeout) => _termination = message;

    public override string ToString() => $"{name}#{number}";

    private async Task WatchAsync(ClusterFeed feed)
    {
        AppliedState? previous = null;
        while (IsRunning)
        {
            var changed = feed.NextChange;
            if (State is { Origin: not null } state && !state.IsSameObjectAs(previous))
            {
                safety.OnApplied(this, previous, state);
                previous = state;
            }

            await changed;
        }
    }
}
