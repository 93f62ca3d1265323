using Failover.AspNetCore.Health;
using Failover.AspNetCore.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Time.Testing;

namespace Failover.AspNetCore.Tests;

/// <summary>A voter that has just started is ready only when it has a link to every voter that is up.</summary>
public sealed class VoterLinksCheckTests : IDisposable
{
    private readonly FakeOperations _operations = new();
    private readonly FakeTimeProvider _clock = new();
    private readonly IHost _host;

    public VoterLinksCheckTests()
    {
        var builder = Host.CreateEmptyApplicationBuilder(settings: null);
        builder.Services.AddSingleton<IFailoverOperations>(_operations);
        builder.Services.AddSingleton(services => ActivatorUtilities.CreateInstance<VoterLinksCheck>(services, _clock));
        builder.Services.AddHealthChecks().AddFailover().AddFailoverVoterLinks();
        _host = builder.Build();
    }

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _host.Dispose();

    [Fact]
    public async Task The_check_waits_for_a_session_and_all_links_and_then_stays_healthy()
    {
        await _host.StartAsync(Cancellation);
        Change(hasSession: false);
        Assert.Equal(HealthStatus.Unhealthy, (await CheckAsync()).Entries["failover-voter-links"].Status);

        Change(hasSession: true, "n7");
        var waiting = await CheckAsync();
        Assert.Equal((HealthStatus.Unhealthy, HealthStatus.Healthy), (waiting.Status, waiting.Entries["failover-ready"].Status));
        Assert.EndsWith("has no link to n7", waiting.Entries["failover-voter-links"].Description, StringComparison.Ordinal);

        Change(hasSession: true);
        Assert.Equal(HealthStatus.Healthy, (await CheckAsync()).Status);

        Change(hasSession: true, "n7");
        Assert.Equal(HealthStatus.Healthy, (await CheckAsync()).Status);
    }

    [Fact]
    public async Task The_check_waits_at_most_60_seconds_from_the_end_of_the_startup()
    {
        Change(hasSession: true, "n7");
        Assert.Equal(HealthStatus.Unhealthy, (await CheckAsync()).Status);
        _clock.Advance(TimeSpan.FromMinutes(5));
        await _host.StartAsync(Cancellation);

        _clock.Advance(TimeSpan.FromSeconds(59));
        Assert.Equal(HealthStatus.Unhealthy, (await CheckAsync()).Status);

        _clock.Advance(TimeSpan.FromSeconds(1));
        Assert.Equal(HealthStatus.Healthy, (await CheckAsync()).Status);
    }

    [Fact]
    public async Task A_missing_link_between_other_voters_does_not_count()
    {
        await _host.StartAsync(Cancellation);
        Change(hasSession: true);
        _operations.Change(status => status with
        {
            Members = [.. status.Members.Select(member => member.Name == status.Member ? member : member with { MissingLinks = ["n7"] })],
        });

        Assert.Equal(HealthStatus.Healthy, (await CheckAsync()).Status);
    }

    private void Change(bool hasSession, params string[] missingLinks) => _operations.Change(status => status with
    {
        HasSession = hasSession,
        Members = [.. status.Members.Select(member => member.Name == status.Member ? member with { MissingLinks = missingLinks } : member)],
    });

    private Task<HealthReport> CheckAsync() =>
        _host.Services.GetRequiredService<HealthCheckService>().CheckHealthAsync(check => check.Tags.Contains("ready"), Cancellation);
}
