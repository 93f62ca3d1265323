using System.Collections.Concurrent;
using System.Threading.Channels;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Failover.Tests.Leaderships.Services.Shapes;

/// <summary>One shape of hosted service, the queue that its instances share, and their probes in the order of creation.</summary>
internal abstract class Workload
{
    private readonly Channel<WorkItem> _queue = Channel.CreateUnbounded<WorkItem>();
    private readonly ConcurrentQueue<ServiceProbe> _instances = new();

    public abstract string Name { get; }

    public IReadOnlyList<ServiceProbe> Instances => [.. _instances];

    public static Workload Of<TService>(Func<ServiceProbe, TService> create)
        where TService : class, IHostedService => new Typed<TService>(create);

    public abstract void AddToHost(IServiceCollection services);

    public abstract void AddToElection(IFailoverBuilder failover, string election);

    /// <summary>Lets an instance complete a short item.</summary>
    public Task CompleteItemAsync(int instance) => FeedAsync(instance, new WorkItem("short", Task.CompletedTask), "completed short");

    /// <summary>Lets an instance begin a long item.</summary>
    public Task BeginItemAsync(int instance, Task mayEnd) => FeedAsync(instance, new WorkItem("long", mayEnd), "began long");

    public Task WaitForStopAsync(int instance) => WaitAsync(instance, probe => probe.Calls.Contains("Stop"));

    public Task WaitForEndAsync(int instance) => WaitAsync(instance, probe => probe.Calls.Contains("Dispose") && !probe.IsBusy);

    public Task WaitAsync(int instance, Func<ServiceProbe, bool> condition) => Eventually.TrueAsync(
        () => _instances.ElementAtOrDefault(instance) is { } probe && condition(probe),
        () => $"instance {instance} of {Name}:\n{string.Join('\n', _instances)}");

    private async Task FeedAsync(int instance, WorkItem item, string expected)
    {
        _queue.Writer.TryWrite(item);
        await WaitAsync(instance, probe => probe.Work.Contains(expected) || probe.Calls.Contains("Stop"));
        Assert.False(Instances[instance].Calls.Contains("Stop"), $"{Name} was stopped early: {Instances[instance]}");
    }

    private ServiceProbe CreateProbe(string member)
    {
        var probe = new ServiceProbe(member, _queue.Reader);
        _instances.Enqueue(probe);
        return probe;
    }

    private sealed class Typed<TService>(Func<ServiceProbe, TService> create) : Workload
        where TService : class, IHostedService
    {
        public override string Name => typeof(TService).Name;

        public override void AddToHost(IServiceCollection services) => services.AddHostedService(_ => create(CreateProbe("host")));

        public override void AddToElection(IFailoverBuilder failover, string election)
        {
            failover.Services.AddScoped(provider => create(CreateProbe(provider.GetRequiredService<IFailoverCluster>().Member)));
            failover.AddLeaderHostedService<TService>(election);
        }
    }
}
