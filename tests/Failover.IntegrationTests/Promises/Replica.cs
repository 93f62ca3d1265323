using Failover.Driver;
using Failover.IntegrationTests.Promises.Checks;
using Failover.IntegrationTests.Randomized;
using Microsoft.Extensions.Hosting;

namespace Failover.IntegrationTests.Promises;

/// <summary>The application in one process. It passes the keys of the groups without a key source to <c>SetAsync</c>.</summary>
internal sealed class Replica(
    Application application, MemberInstance member, IFailoverOperations operations, IElectionGroups groups, DriverContext driver)
    : BackgroundService
{
    public MemberInstance Member => member;

    public IFailoverOperations Operations => operations;

    public DriverContext Driver => driver;

    public DateTimeOffset CreatedAt { get; } = TimeProvider.System.GetUtcNow();

    /// <summary>Whether the process is starting or running.</summary>
    public bool IsAlive => !member.HasEnded;

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        application.Replicas.Enqueue(this);
        return base.StartAsync(cancellationToken);
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken) => Task.WhenAll(
        application.WorkloadsOf(member.Name)
            .Where(workload => workload.Kind == WorkloadKind.ManualGroup)
            .Select(group => SetKeysAsync(group, stoppingToken)));

    private async Task SetKeysAsync(Workload group, CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Application.ReadInterval);
        do
        {
            await groups.SetAsync(group.Name, application.Keys.Read(member.Name, group), stoppingToken);
        }
        while (await timer.WaitForNextTickAsync(stoppingToken));
    }
}
