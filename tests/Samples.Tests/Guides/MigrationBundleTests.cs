using Failover;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace Samples.Tests.Guides;

/// <summary>A migration bundle sets the process-wide <see cref="EF.IsDesignTime"/> before it runs the application's startup code.</summary>
[Collection<RunsAlone>]
public sealed class MigrationBundleTests : IDisposable
{
    [Fact]
    public async Task A_bundle_resolves_an_election_without_valid_settings_and_starts_no_member()
    {
        EF.IsDesignTime = true;
        await using var provider = CreateServices().BuildServiceProvider();

        Assert.False(provider.GetRequiredService<ILeaderElection>().IsLeader);
        Assert.Empty(provider.GetServices<IHostedService>());
    }

    [Fact]
    public async Task An_application_that_merely_uses_EF_Core_has_its_settings_validated()
    {
        Assert.False(EF.IsDesignTime);
        await using var provider = CreateServices().BuildServiceProvider();

        Assert.Throws<OptionsValidationException>(() => provider.GetRequiredService<ILeaderElection>());
    }

    public void Dispose() => EF.IsDesignTime = false;

    /// <summary>The member's name is missing, as in settings that a deployment completes.</summary>
    private static IServiceCollection CreateServices() =>
        new ServiceCollection().AddFailover(options => options.Members["n1"] = "127.0.0.1:7101").AddElection("jobs").Services;
}
