using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Failover.IntegrationTests.Clusters;

/// <summary>An upgrade that starts the new process before it stops the old one.</summary>
public sealed class OverlappingRestartTests : IDisposable
{
    private readonly TempDirectory _directory = new();
    private readonly LogRecorder _logs = new();

    public void Dispose()
    {
        _logs.Dispose();
        _directory.Dispose();
    }

    [Theory]
    [InlineData("data directory", true, true)]
    [InlineData("data directory", false, true)]
    [InlineData("port 127.0.0.1:", true, false)]
    public async Task The_new_process_waits_for_the_resources_of_the_old_one_and_leads_next(string held, bool hasPort, bool hasDirectory)
    {
        using var port = new ReservedPort();
        using var old = Build(hasPort ? port.Number : null, "data");
        using var next = Build(hasPort ? port.Number : null, hasDirectory ? "data" : "other");
        await old.StartAsync(TestContext.Current.CancellationToken);
        var first = await LeadAsync(old);
        var isWaiting = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _logs.When($"The {held}", () => isWaiting.TrySetResult());

        var start = next.StartAsync(TestContext.Current.CancellationToken);
        await Task.WhenAny(start, isWaiting.Task).SoonAsync();
        Assert.True(isWaiting.Task.IsCompleted);
        Assert.False(start.IsCompleted);
        Assert.True(first.IsHeld);
        await old.StopAsync(TestContext.Current.CancellationToken);
        await start.SoonAsync();

        Assert.True((await LeadAsync(next)).IsHeld);
        Assert.False(first.IsHeld);
    }

    [Fact]
    public async Task A_directory_that_stays_in_use_is_reported_after_the_shutdown_timeout()
    {
        using var old = Build(port: null, "data");
        await old.StartAsync(TestContext.Current.CancellationToken);
        using var next = Build(port: null, "data", shutdownTimeout: TimeSpan.Zero);

        var error = await Assert.ThrowsAsync<DataDirectoryException>(() => next.StartAsync(TestContext.Current.CancellationToken));

        Assert.Contains($"is in use by process {Environment.ProcessId}", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_failed_start_can_be_retried_on_the_same_host()
    {
        using var old = Build(port: null, "data");
        await old.StartAsync(TestContext.Current.CancellationToken);
        var first = await LeadAsync(old);
        using var next = Build(port: null, "data", shutdownTimeout: TimeSpan.Zero);
        await Assert.ThrowsAsync<DataDirectoryException>(() => next.StartAsync(TestContext.Current.CancellationToken));
        await old.StopAsync(TestContext.Current.CancellationToken);

        await next.StartAsync(TestContext.Current.CancellationToken);

        Assert.Equal(first.Term + 1, (await LeadAsync(next)).Term);
    }

    private static Task<Leadership> LeadAsync(IHost host) => host.Services.GetRequiredService<ILeaderElection>()
        .WaitForLeadershipAsync(TestContext.Current.CancellationToken).SoonAsync();

    private IHost Build(int? port, string directory, TimeSpan? shutdownTimeout = null)
    {
        var builder = Host.CreateEmptyApplicationBuilder(new() { EnvironmentName = Environments.Development });
        builder.Logging.AddProvider(_logs);
        builder.Services.Configure<HostOptions>(options => options.ShutdownTimeout = shutdownTimeout ?? options.ShutdownTimeout);
        builder.Services.AddFailover(options =>
        {
            TolerantTimings.Apply(options);
            options.DataDirectory = _directory.PathOf(directory);
            if (port is not null)
            {
                options.Member = "n1";
                options.Members["n1"] = $"127.0.0.1:{port}";
            }
        }).AddElection("jobs");
        return builder.Build();
    }
}
