using System.Collections.Concurrent;
using Failover.Diagnostics;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Failover.IntegrationTests.Clusters;

/// <summary>Applications filter on logger categories, so a released category must never change.</summary>
public sealed class LogCategoryTests
{
    private static readonly string[] Released =
    [
        "Failover.Consensus.DiskWatch",
        "Failover.Consensus.MarkBook",
        "Failover.Consensus.RaftLog",
        "Failover.Hosting.Alerts.AlertService",
        "Failover.Hosting.Audit.AuditPump",
        "Failover.Hosting.Driver.MemberDriver",
        "Failover.Hosting.ElectionGroups",
        "Failover.Hosting.ElectionRegistry",
        "Failover.Hosting.FailoverHostedService",
        "Failover.Hosting.Following.FollowedLog",
        "Failover.Hosting.HandlerPump",
        "Failover.Hosting.HealthReporter",
        "Failover.Hosting.HostStart",
        "Failover.Hosting.LeaderElection",
        "Failover.Hosting.LeaderServiceRunner",
        "Failover.Hosting.LeadershipReporter",
        "Failover.Hosting.LeaseWatchdog",
        "Failover.Hosting.MemberRuntime",
        "Failover.Hosting.Operations.PromotionPolicyInvoker",
        "Failover.Hosting.ProcessTerminator",
        "Failover.Hosting.RegistrationCheck",
        "Failover.Hosting.ShutdownSequence",
        "Failover.Hosting.Voting.MemberLog",
        "Failover.Hosting.WarmUpService",
        "Failover.Transport.CertificateStore",
        "Failover.Transport.ClusterPort",
    ];

    [Fact]
    public void The_categories_keep_their_released_names()
    {
        var categories = typeof(LogCategories).GetFields().Select(field => (string)field.GetRawConstantValue()!);

        Assert.Equal(Released, categories.Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task A_running_member_uses_only_released_categories()
    {
        using var recorder = new CategoryRecorder();
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Logging.AddProvider(recorder);
        builder.Services.AddFailover(_ => { }).AddElection("orders");
        builder.Services.UseClusterOfOne();
        using var host = builder.Build();

        await host.StartAsync(TestContext.Current.CancellationToken);
        await host.Services.GetRequiredService<ILeaderElectionFactory>().Get("orders")
            .WaitForLeadershipAsync(TestContext.Current.CancellationToken)
            .WaitAsync(TimeSpan.FromMinutes(1), TimeProvider.System, TestContext.Current.CancellationToken);
        await host.StopAsync(TestContext.Current.CancellationToken);

        var used = recorder.Categories.Where(category => category.StartsWith("Failover", StringComparison.Ordinal)).ToHashSet();
        Assert.Contains("Failover.Consensus.RaftLog", used);
        Assert.Empty(used.Except(Released));
    }

    private sealed class CategoryRecorder : ILoggerProvider
    {
        public ConcurrentQueue<string> Categories { get; } = new();

        public ILogger CreateLogger(string categoryName)
        {
            Categories.Enqueue(categoryName);
            return NullLogger.Instance;
        }

        public void Dispose()
        {
        }
    }
}
