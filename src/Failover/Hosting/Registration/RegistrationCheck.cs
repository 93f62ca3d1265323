using System.Reflection;
using Failover.Administration;
using Failover.Audit;
using Failover.Configuration;
using Failover.Diagnostics;
using Failover.Leaderships;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Failover.Hosting;

/// <summary>Validates leader services against the application's other registrations at host startup, when all of them are known.</summary>
internal sealed class RegistrationCheck(
    FailoverBuilder builder, IOptions<FailoverOptions> options, IServiceProvider provider, GuardedLoggerFactory loggers)
{
    private readonly ILogger _logger = loggers.CreateLogger(LogCategories.RegistrationCheck);

    private List<ServiceDescriptor> HostedServices =>
        [.. builder.Services.Where(service => service.ServiceType == typeof(IHostedService) && !service.IsKeyedService)];

    /// <summary>Rejects a leader service that would run on every member, and logs those that cannot run.</summary>
    /// <exception cref="FailoverException">A leader service is also registered as an ordinary hosted service.</exception>
    public void Run()
    {
        var hosted = FindHostedTypes().ToList();
        var lacking = builder.Registrations.LeaderServices.Select(use => use.Job).Distinct()
            .ToDictionary(job => job, job => FindMissing(job, []));
        foreach (var use in builder.Registrations.LeaderServices)
        {
            if (hosted.FirstOrDefault(use.Job.IsAssignableFrom) is { } everywhere)
            {
                throw new FailoverException(RunsEverywhere(use, everywhere));
            }

            if (lacking[use.Job] is { } missing)
            {
                _logger.ServiceLacksDependency(use.Call, use.Job.Name, missing.Name);
            }
        }

        WarnOfSingletons();
        WarnOfUnnamedElections();
        foreach (var unused in FindUnusedLeaderServices())
        {
            _logger.LeaderServiceUnused(unused.Name);
        }

        // If the application added any, those may call the others.
        if (builder.Registrations.Handlers.Count == 0)
        {
            WarnIfRegistered(typeof(ILeadershipHandler), nameof(builder.AddLeadershipHandler));
        }

        if (!hosted.Contains(typeof(AuditPump)))
        {
            WarnIfRegistered(typeof(IAuditSink), nameof(builder.AddAuditSink));
        }

        foreach (var unused in FindUnusedRounds())
        {
            _logger.ServiceNeverCalled(unused.Name, nameof(builder.AddLeaderLoop));
        }

        foreach (var unused in FindUnusedKeySources())
        {
            _logger.ServiceNeverCalled(unused.Name, nameof(builder.UseKeys));
        }

        var settings = options.Value;
        string[] observed = [.. settings.Elections.Where(pair => !settings.IsCandidateOf(pair.Value)).Select(pair => pair.Key)];
        if (observed.Length > 0 && !settings.Witness)
        {
            _logger.NotACandidate(NameList.Of(observed));
        }
    }

    /// <summary>Builds a message that names both calls and the one to remove.</summary>
    public static string RunsEverywhere(ElectionUse use, Type everywhere) =>
        $"{use.Call} runs {use.Job.Name} on the leader only, but AddHostedService<{everywhere.Name}>() was also called and runs it on " +
        $"every member. Remove that call. If a library makes it, remove the IHostedService descriptor of {everywhere.Name} from the " +
        "service collection before you call AddLeaderHostedService. Do not do this for MassTransit, whose bus must keep running. " +
        "See docs/guides/hosted-services.md#masstransit.";

    /// <summary>The registration stays in effect, because a class that can be started again works as a singleton.</summary>
    private void WarnOfSingletons()
    {
        foreach (var use in builder.Registrations.LeaderServices.DistinctBy(use => use.Job))
        {
            if (FindRegistration(use.Job) is { Lifetime: ServiceLifetime.Singleton } singleton)
            {
                _logger.ServiceIsSingleton(use.Call, use.Job.Name, DescribeSingleton(singleton), use.Loop is null ? "term" : "round");
            }
        }
    }

    private static string DescribeSingleton(ServiceDescriptor singleton)
    {
        var service = singleton.ServiceType;
        return singleton switch
        {
            { ImplementationInstance: not null } => $"AddSingleton<{service.Name}>(instance)",
            { ImplementationFactory: not null } => $"AddSingleton<{service.Name}>(factory)",
            { ImplementationType: { } type } when type != service => $"AddSingleton<{service.Name}, {type.Name}>()",
            _ => $"AddSingleton<{service.Name}>()",
        };
    }

    /// <summary>A service of a group or a partition set would receive the host's only ordinary election, and might resign it.</summary>
    private void WarnOfUnnamedElections()
    {
        // A scoped or transient registration is the application's, and may well return the service's own election.
        if (FindRegistration(typeof(ILeaderElection)) is not { Lifetime: ServiceLifetime.Singleton })
        {
            return;
        }

        var (groups, sets) = (builder.Registrations.Groups, builder.Registrations.PartitionSets);
        foreach (var use in builder.Registrations.LeaderServices)
        {
            var hasManyElections = groups.Contains(use.Election) || sets.GetValueOrDefault(use.Election) is { Count: > 1 };
            if (hasManyElections && InjectsUnnamedElection(use.Job, []))
            {
                var other = options.Value.Elections.Keys.FirstOrDefault(name => !groups.Contains(name) && !sets.ContainsKey(name));
                _logger.ServiceInjectsOtherElection(use.Call, use.Job.Name, other ?? "NAME");
            }
        }
    }

    /// <summary>Includes the dependencies that are created for the service. A singleton cannot expect a service's election.</summary>
    private bool InjectsUnnamedElection(Type service, HashSet<Type> seen)
    {
        if (!seen.Add(service) || FindRegistration(service) is not { Lifetime: not ServiceLifetime.Singleton } registration)
        {
            return false;
        }

        var constructors = registration.ImplementationType?.GetConstructors() ?? [];
        return constructors.SelectMany(constructor => constructor.GetParameters())
            .Where(parameter => !IsKeyed(parameter))
            .Any(parameter => parameter.ParameterType == typeof(ILeaderElection) || InjectsUnnamedElection(parameter.ParameterType, seen));
    }

    private ServiceDescriptor? FindRegistration(Type service) =>
        builder.Services.LastOrDefault(candidate => candidate.ServiceType == service && !candidate.IsKeyedService);

    private void WarnIfRegistered(Type contract, string call)
    {
        foreach (var service in builder.Services.Where(service => service.ServiceType == contract && !service.IsKeyedService))
        {
            _logger.ServiceNeverCalled(TypeOf(service).Name, call);
        }
    }

    private static Type TypeOf(ServiceDescriptor service) =>
        service.ImplementationType ?? service.ImplementationInstance?.GetType() ?? service.ServiceType;

    private IEnumerable<Type> FindUnusedLeaderServices()
    {
        Type[] used = [.. builder.Registrations.LeaderServices.Select(use => use.Type).Distinct()];
        return builder.Services.Where(service => !service.IsKeyedService)
            .Select(TypeOf)
            .Where(type => type.IsSubclassOf(typeof(LeaderService)) && !type.ContainsGenericParameters)
            .Where(type => !used.Any(service => service.IsAssignableFrom(type)))
            .Distinct();
    }

    /// <summary>If the application added any leader service or loop, that may call the rounds.</summary>
    private IEnumerable<Type> FindUnusedRounds()
    {
        if (builder.Registrations.LeaderServices.Count > 0)
        {
            return [];
        }

        return builder.Services.Where(service => !service.IsKeyedService)
            .Select(TypeOf)
            .Where(type => type.IsAssignableTo(typeof(ILeaderRound)))
            .Distinct();
    }

    /// <summary>If every group has a key source, those may call the others.</summary>
    private IEnumerable<Type> FindUnusedKeySources()
    {
        var used = builder.Registrations.KeySources;
        if (used.Count > 0 && builder.Registrations.Groups.All(used.ContainsKey))
        {
            return [];
        }

        return builder.Services.Where(service => !service.IsKeyedService)
            .Select(TypeOf)
            .Where(type => type.IsAssignableTo(typeof(IElectionKeySource)))
            .Where(type => !used.Values.Any(use => use.Type.IsAssignableFrom(type) || type.IsAssignableFrom(use.Type)))
            .Distinct();
    }

    private IEnumerable<Type> FindHostedTypes()
    {
        // A factory's type is known only from its instance. The host has already created singletons, but resolving other lifetimes would
        // create extra instances.
        var services = HostedServices;
        return services.TrueForAll(service => service.Lifetime == ServiceLifetime.Singleton)
            ? provider.GetServices<IHostedService>().Select(service => service.GetType())
            : services.Select(service => service.ImplementationType
                ?? service.ImplementationInstance?.GetType()
                ?? service.ImplementationFactory!.GetType().GenericTypeArguments[1]);
    }

    /// <summary>Finds an unregistered dependency of the service. Returns null if there is none, or if that cannot be determined.</summary>
    private Type? FindMissing(Type service, HashSet<Type> seen)
    {
        if (provider.GetService<IServiceProviderIsService>() is not { } container || !seen.Add(service))
        {
            return null;
        }

        var registration = FindRegistration(service);
        if (registration?.ImplementationType is not { } type)
        {
            return registration is null && !container.IsService(service) ? service : null;
        }

        // One satisfiable constructor is enough.
        var missing = type.GetConstructors().Select(constructor => constructor.GetParameters()
            .Where(parameter => !parameter.HasDefaultValue && !IsKeyed(parameter))
            .Select(parameter => FindMissing(parameter.ParameterType, seen))
            .FirstOrDefault(parameter => parameter is not null)).ToList();
        return missing.Contains(null) ? null : missing.FirstOrDefault();
    }

    private static bool IsKeyed(ParameterInfo parameter) =>
        parameter.IsDefined(typeof(FromKeyedServicesAttribute)) || parameter.IsDefined(typeof(ServiceKeyAttribute));
}
