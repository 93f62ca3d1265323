using System.Diagnostics.Metrics;
using System.Reflection;
using Failover.Administration;
using Failover.Configuration;
using Failover.Diagnostics;
using Failover.Driver;
using Failover.Leaderships;
using Failover.Leases;
using Failover.Membership;
using Failover.Operations;
using Failover.Shared;
using Failover.Transport;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Failover.Hosting;

/// <summary>Registers the library's services.</summary>
internal static class FailoverServices
{
    /// <summary>Returns the builder from an earlier call, or registers the services and creates one.</summary>
    public static FailoverBuilder GetOrAdd(IServiceCollection services) => GetOrAdd(services, Assembly.GetEntryAssembly()?.GetName().Name);

    /// <inheritdoc cref="GetOrAdd(IServiceCollection)"/>
    public static FailoverBuilder GetOrAdd(IServiceCollection services, string? entryAssembly)
    {
        ArgumentNullException.ThrowIfNull(services);
        var previous = services.FirstOrDefault(service => service.ServiceType == typeof(FailoverBuilder));
        if (previous?.ImplementationInstance is FailoverBuilder existing)
        {
            return existing;
        }

        var builder = new FailoverBuilder(services, new FailoverRegistrations(), DesignTimeTools.Includes(entryAssembly));
        services.AddSingleton(builder);
        services.AddSingleton(builder.Registrations);
        AddOptions(services, builder.Registrations);
        AddHosting(services);
        if (builder.IsDesignTime)
        {
            // The services must still resolve. Nothing starts the member, so this directory is never created.
            services.PostConfigure<FailoverOptions>(options => options.MakeStandalone(Path.Combine(Path.GetTempPath(), "failover-unused")));
        }
        else
        {
            AddStartup(services);
        }

        return builder;
    }

    /// <summary>Registers what runs when the host starts.</summary>
    private static void AddStartup(IServiceCollection services)
    {
        services.AddOptions<FailoverOptions>().ValidateOnStart();
        services.TryAddEnumerable(ServiceDescriptor.Singleton<IValidateOptions<FailoverOptions>, FailoverOptionsValidator>());
        services.AddHostedService(provider => provider.GetRequiredService<FailoverHostedService>());
        services.AddHostedService<AlertService>();
        services.AddHostedService<WarmUpService>();
    }

    private static void AddOptions(IServiceCollection services, FailoverRegistrations registrations)
    {
        services.AddOptions<FailoverOptions>().Configure<IServiceProvider>((options, provider) =>
            registrations.Configure(options, provider.GetService<IConfiguration>() as IConfigurationRoot));
        services.PostConfigure<FailoverOptions>(options => options.NoteVoters());
        services.AddSingleton(provider => CreateSettings(provider, registrations));
        services.AddSingleton(provider => new CurrentVoters(provider.GetRequiredService<ClusterSettings>().InitialVoters));
        services.AddSingleton(provider => DriverSettings.Create(
            provider.GetRequiredService<IOptions<FailoverOptions>>().Value,
            provider.GetRequiredService<ClusterSettings>(),
            provider.GetRequiredService<CurrentVoters>()));
    }

    private static ClusterSettings CreateSettings(IServiceProvider provider, FailoverRegistrations registrations)
    {
        var options = provider.GetRequiredService<IOptions<FailoverOptions>>().Value;
        var application = DefaultDirectory.ApplicationOf(provider.GetService<IHostEnvironment>());
        return InitialVoter.Apply(new ClusterSettings(options, application, registrations.PartitionSets, registrations.Groups)
        {
            Advice = [.. ConfigurationAdvice.For(options, registrations, provider.GetService<IConfiguration>())],
            MaxStopTime = ShutdownBudget.MaxStopTime(provider.GetRequiredService<IOptions<HostOptions>>().Value.ShutdownTimeout),
        });
    }

    private static void AddHosting(IServiceCollection services)
    {
        services.AddLogging();
        services.AddSingleton<GuardedLoggerFactory>();

        // First, because Lamar would otherwise prefer it to the application's own, unkeyed TimeProvider.
        services.Insert(0, ServiceDescriptor.KeyedSingleton<TimeProvider>(FailoverClock.Key, (_, _) => BootTimeProvider.Instance));
        services.TryAddSingleton<IProcessTerminator, ProcessTerminator>();
        services.AddSingleton<FailedHost>();
        services.TryAddSingleton<IClusterNetwork>(provider => new TcpClusterNetwork(Clock(provider)));
        AddMember(services);
        AddElections(services);
        services.AddSingleton<RegistrationCheck>();
        services.AddSingleton<FailoverHostedService>();
        services.AddSingleton<IFailoverCluster>(provider => provider.GetRequiredService<FailoverHostedService>());
        services.AddSingleton<IFailoverOperations, FailoverOperations>();
        services.AddSingleton<AlertReceivers>();
        services.AddSingleton(provider => new AuditSpace(provider.GetRequiredService<ClusterSettings>().DataDirectory));
    }

    /// <summary>Registers the services that the member's driver shares with its consumers.</summary>
    private static void AddMember(IServiceCollection services)
    {
        services.AddSingleton<ClusterFeed>();
        services.AddSingleton<CurrentLease>();
        services.AddSingleton(provider => new DriverContext(
            provider.GetRequiredService<DriverSettings>(),
            provider.GetRequiredService<ClusterFeed>(),
            provider.GetRequiredService<HostStart>(),
            LeaseClock(provider),
            Logger(provider, LogCategories.MemberDriver)));
        services.AddSingleton<IMemberDriver>(provider => provider.GetRequiredService<DriverContext>().Calls);
        services.AddSingleton(CreateMetrics);
        services.AddSingleton(provider => new LeaseWatchdog(
            LeaseClock(provider), Logger(provider, LogCategories.LeaseWatchdog)));
        services.AddSingleton(provider => new PromotionPolicyInvoker(
            provider,
            provider.GetRequiredService<ClusterSettings>().PolicyTimeout,
            Clock(provider),
            Logger(provider, LogCategories.PromotionPolicyInvoker)));
        services.AddSingleton<Func<ClusterSettings, MemberRuntime>>(provider => settings => CreateRuntime(provider, settings));
    }

    private static FailoverMetrics CreateMetrics(IServiceProvider provider)
    {
        var lease = provider.GetRequiredService<CurrentLease>();
        var feed = provider.GetRequiredService<ClusterFeed>();
        var settings = provider.GetRequiredService<ClusterSettings>();
        var voters = provider.GetRequiredService<CurrentVoters>();
        return new FailoverMetrics(
            () => lease.Value?.Remaining,
            provider.GetService<IMeterFactory>(),
            settings.ClusterId,
            () => feed.State,
            () => feed.State.HealthOfVoters([.. voters.Value.Members.Keys]));
    }

    private static MemberRuntime CreateRuntime(IServiceProvider provider, ClusterSettings settings) => new(
        settings,
        provider.GetRequiredService<CurrentVoters>(),
        provider.GetRequiredService<IClusterNetwork>(),
        provider.GetRequiredService<DriverContext>(),
        provider.GetRequiredService<LeaseWatchdog>(),
        provider.GetRequiredService<CurrentLease>(),
        provider.GetRequiredService<FailoverMetrics>(),
        provider.GetRequiredService<PromotionPolicyInvoker>(),
        provider.GetRequiredService<GuardedLoggerFactory>());

    private static void AddElections(IServiceCollection services)
    {
        services.AddSingleton(new HostOwner());
        services.AddSingleton(provider => new HostStart(
            provider.GetRequiredService<HostOwner>(), Clock(provider), Logger(provider, LogCategories.HostStart)));
        services.AddSingleton<RootServices>();
        services.AddScoped<ElectionScope>();
        services.AddSingleton<RepeatedErrors>();
        services.AddSingleton<ForcedStop>();
        services.AddSingleton<StuckServiceGuard>();
        services.AddSingleton<StuckServiceTracker>();
        services.AddSingleton<ServiceSupervisor>();
        services.AddSingleton<ElectionFactory>();
        services.AddSingleton<ElectionRegistry>();
        services.AddSingleton<ElectionGroups>();
        services.AddSingleton<IElectionGroups>(provider => provider.GetRequiredService<ElectionGroups>());
        services.AddSingleton<ILeaderElectionFactory>(provider => provider.GetRequiredService<ElectionRegistry>());
        services.AddKeyedSingleton<ILeaderElection>(KeyedService.AnyKey, FindElection);
        services.TryAddSingleton(FindOnlyElection);
        services.AddSingleton(provider => new ShutdownSequence(
            provider.GetRequiredService<ElectionRegistry>(),
            provider.GetRequiredService<ServiceSupervisor>(),
            new ShutdownBudget(
                provider.GetRequiredService<ClusterSettings>().ShutdownHandOverTimeout,
                provider.GetRequiredService<IOptions<HostOptions>>().Value.ShutdownTimeout),
            Clock(provider),
            Logger(provider, LogCategories.ShutdownSequence)));
    }

    private static ILogger Logger(IServiceProvider provider, string category) =>
        provider.GetRequiredService<GuardedLoggerFactory>().CreateLogger(category);

    private static TimeProvider Clock(IServiceProvider provider) => provider.GetRequiredKeyedService<TimeProvider>(FailoverClock.Key);

    /// <summary>The lease clock. It stops at breakpoints if no member runs in another process.</summary>
    private static TimeProvider LeaseClock(IServiceProvider provider)
    {
        var isAlone = provider.GetRequiredService<ClusterSettings>().InitialVoters.Members.Count == 1
            || provider.GetRequiredService<IClusterNetwork>() is not TcpClusterNetwork;
        return isAlone && Clock(provider) == BootTimeProvider.Instance ? BreakpointClock.Instance : Clock(provider);
    }

    /// <summary>The factory of the unkeyed <see cref="ILeaderElection"/>, which follows a keyed replacement such as a fake.</summary>
    private static ILeaderElection FindOnlyElection(IServiceProvider provider)
    {
        var election = provider.GetRequiredService<ElectionRegistry>().Only;

        // Only an instance counts. A keyed factory or type may decorate the unkeyed service, so resolving it here could recurse.
        var replacement = provider.GetRequiredService<FailoverBuilder>().Services.LastOrDefault(service =>
            service.ServiceType == typeof(ILeaderElection)
            && string.Equals(service.ServiceKey as string, election.Name, StringComparison.OrdinalIgnoreCase)
            && service.KeyedImplementationInstance is not null);
        return replacement?.KeyedImplementationInstance as ILeaderElection ?? election;
    }

    /// <summary>The factory of keyed <see cref="ILeaderElection"/> services.</summary>
    public static ILeaderElection FindElection(IServiceProvider provider, object? key) =>
        provider.GetRequiredService<ILeaderElectionFactory>().Get(key switch
        {
            // The container would keep the instance after the member has left the election.
            string name when NameSyntax.GroupOf(name) is not null => throw new ArgumentException(
                $"'{name}' belongs to an election group, so it is not a keyed service. Use IElectionGroups.", nameof(key)),
            string name => name,
            _ => throw new ArgumentException("An ILeaderElection key must be a string: the election's name.", nameof(key)),
        });
}
