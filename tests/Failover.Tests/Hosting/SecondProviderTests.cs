using Failover.Driver;
using Failover.Leases;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Failover.Tests.Hosting;

/// <summary>Services resolved from a provider other than the host's, or from one without a host.</summary>
public sealed class SecondProviderTests : IDisposable
{
    private readonly LogRecorder _logs = new();
    private readonly ManualTime _time = new();

    public void Dispose() => _logs.Dispose();

    [Fact]
    public async Task A_second_provider_is_reported_at_startup_and_its_elections_reject_waiting()
    {
        var services = CreateServices();
        await using var early = services.BuildServiceProvider();
        var election = early.GetRequiredService<ILeaderElection>();
        await using var host = services.BuildServiceProvider();
        host.GetRequiredService<HostStart>().Begin(CancellationToken.None);

        Assert.Equal(LogLevel.Warning, (await _logs.NextAsync(1408)).Level);
        var wait = await Assert.ThrowsAsync<FailoverException>(() => election.WaitForLeadershipAsync(TestContext.Current.CancellationToken).SoonAsync());
        var call = await Assert.ThrowsAsync<FailoverException>(() => election.HandOverAsync(null, TestContext.Current.CancellationToken).SoonAsync());

        Assert.StartsWith(
            "Failover was resolved from a second service provider, created by BuildServiceProvider().",
            wait.Message,
            StringComparison.Ordinal);
        Assert.Equal(wait.Message, call.Message);
    }

    [Fact]
    public async Task A_second_provider_that_is_used_later_is_reported_on_use()
    {
        var services = CreateServices();
        await using var host = services.BuildServiceProvider();
        host.GetRequiredService<HostStart>().Begin(CancellationToken.None);
        Assert.Empty(_logs.TakeIds());

        await using var late = services.BuildServiceProvider();
        late.GetRequiredService<ILeaderElection>();

        await _logs.NextAsync(1408);
    }

    [Fact]
    public async Task Waiting_without_a_host_reports_that_one_is_required()
    {
        await using var provider = CreateServices().BuildServiceProvider();
        using var timeout = new CancellationTokenSource();
        var wait = provider.GetRequiredService<ILeaderElection>().WaitForLeadershipAsync(timeout.Token);

        await _time.PassAsync(TimeSpan.FromSeconds(10));

        var (_, message) = await _logs.NextAsync(1408);
        Assert.StartsWith(
            "A caller has been waiting for the leadership of election 'orders' for 10 s, but no host was started.",
            message,
            StringComparison.Ordinal);
        await timeout.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => wait.SoonAsync());
    }

    private ServiceCollection CreateServices()
    {
        var services = new ServiceCollection();
        services.AddKeyedSingleton<TimeProvider>(FailoverClock.Key, _time);
        services.AddSingleton<ILoggerProvider>(_logs);
        services.AddFailover().AddElection("orders");
        return services;
    }
}
