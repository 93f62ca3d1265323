using System.Diagnostics.CodeAnalysis;
using Failover.Administration;
using Failover.Audit;
using Failover.Configuration;
using Failover.Leaderships;
using Failover.Shared;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;

namespace Failover.Hosting;

/// <summary>Records the application's registrations. Not thread-safe, like the service collection itself.</summary>
internal sealed class FailoverBuilder(IServiceCollection services, FailoverRegistrations registrations, bool isDesignTime)
    : IFailoverBuilder
{
    private readonly KeyedElectionRegistrar _keyedElections = new(services);

    /// <inheritdoc />
    public IServiceCollection Services { get; } = services;

    public FailoverRegistrations Registrations { get; } = registrations;

    /// <summary>Whether one of the <see cref="DesignTimeTools"/> runs the application, so that nothing may start.</summary>
    public bool IsDesignTime { get; } = isDesignTime;

    /// <inheritdoc />
    public IFailoverBuilder AddElection(string name, Action<ElectionOptions>? configure = null)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(name);
        Registrations.OrdinaryNames.Add(name);
        Registrations.AddElection(name, configure);
        _keyedElections.Add(name);
        return this;
    }

    /// <inheritdoc />
    public IFailoverBuilder AddLeaderService<[DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.PublicConstructors)] TService>(
        string election)
        where TService : LeaderService
    {
        AddLeaderService(DescribeLeaderService(typeof(TService), election));
        Services.TryAddScoped<TService>();
        _keyedElections.Add(election);
        return this;
    }

    /// <summary>See <see cref="FailoverBuilderExtensions.AddLeaderLoop"/>.</summary>
    public void AddLeaderLoop<[DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.PublicConstructors)] TRound>(
        string election, TimeSpan interval, Action<LeaderLoopOptions>? configure)
        where TRound : class, ILeaderRound
    {
        var use = new ElectionUse(nameof(AddLeaderLoop), typeof(LoopLeaderService), election) { Job = typeof(TRound) };
        AddLeaderService(use with { Loop = LoopSettings.Create(use.Call, interval, configure) });
        Services.TryAddSingleton<LoopLeaderService>();
        Services.TryAddSingleton<RoundRunner>();
        Services.TryAddSingleton(new RetryJitter(Random.Shared.NextDouble));
        Services.TryAddScoped<TRound>();
        _keyedElections.Add(election);
    }

    /// <summary>See <see cref="FailoverBuilderExtensions.AddElectionGroup"/>.</summary>
    public void AddElectionGroup(string name, Action<ElectionOptions>? configure)
    {
        Registrations.Groups.Add(ElectionKey.NormalizeGroup(name));
        Registrations.AddElection(name, configure);
        AddElectionKey();
    }

    /// <summary>See <see cref="FailoverBuilderExtensions.UseKeys"/>.</summary>
    public void UseKeys<[DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.PublicConstructors)] TSource>(
        string group, TimeSpan interval, KeySourceOptions options)
        where TSource : class, IElectionKeySource
    {
        var use = new KeySourceUse(typeof(TSource), ElectionKey.NormalizeGroup(group), interval, options);
        CheckKeySourceTime(use, interval, nameof(interval));
        CheckKeySourceTime(use, options.Timeout, nameof(options.Timeout));
        if (!Registrations.KeySources.TryAdd(use.Group, use))
        {
            throw new ArgumentException(
                $"{Registrations.KeySources[use.Group].Call} has already been called. A group has one key source, which returns all keys.",
                nameof(group));
        }

        Services.TryAddScoped<TSource>();
        AddHostedService<KeySourceService>();
    }

    /// <summary>See <see cref="FailoverBuilderExtensions.AddPartitionedLeaderService"/>.</summary>
    public void AddPartitionedLeaderService<[DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.PublicConstructors)] TService>(
        PartitionSet set, Action<ElectionOptions>? configure)
        where TService : LeaderService
    {
        AddPartitionSet(set, configure);
        AddLeaderService(new ElectionUse(nameof(AddPartitionedLeaderService), typeof(TService), set.Name) { IsPartitioned = true });
        Services.TryAddScoped<TService>();
    }

    /// <summary>See <see cref="FailoverBuilderExtensions.AddPartitionSet"/>.</summary>
    public void AddPartitionSet(PartitionSet set, Action<ElectionOptions>? configure)
    {
        if (Registrations.PartitionSets.TryGetValue(set.Name, out var previous) && previous.Count != set.Count)
        {
            throw new ArgumentException(
                $"The partition set '{set.Name}' is already registered with {CountText.Of(previous.Count, "partition")}. " +
                "Use that count, or another name.");
        }

        Registrations.PartitionSets.TryAdd(set.Name, set);
        Registrations.AddElection(set.Name, configure);
        Services.TryAddScoped(provider => provider.GetRequiredService<ElectionScope>().GetPartition());
        foreach (var partition in set.Partitions)
        {
            _keyedElections.Add(partition.Election);
        }
    }

    /// <inheritdoc />
    public IFailoverBuilder AddLeadershipHandler<[DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.PublicConstructors)] THandler>(
        string election)
        where THandler : class, ILeadershipHandler
    {
        Add(Registrations.Handlers, new ElectionUse(nameof(AddLeadershipHandler), typeof(THandler), election));
        Services.TryAddScoped<THandler>();
        return this;
    }

    /// <inheritdoc />
    public IFailoverBuilder UseHealthChecks(params string[] tags)
    {
        ArgumentNullException.ThrowIfNull(tags);
        Services.AddHealthChecks();
        Services.TryAddSingleton<HealthCheckRunner>();
        AddHostedService<HealthReporter>();
        Registrations.AddHealthCheckTags(tags);
        return this;
    }

    /// <inheritdoc />
    public IFailoverBuilder AddPromotionPolicy<[DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.PublicConstructors)] TPolicy>(
        string name)
        where TPolicy : class, IPromotionPolicy
    {
        if (name is null || !NameSyntax.IsValid(name) || Registrations.PolicyNames.Contains(name))
        {
            throw new ArgumentException(
                $"'{name}' is already registered or is not a valid policy name. Use 1 to {NameSyntax.MaxLength} letters, " +
                $"digits, '-', '_' or '.'. Registered policies: {string.Join(", ", Registrations.PolicyNames)}.",
                nameof(name));
        }

        Registrations.PolicyNames.Add(name);
        Services.AddKeyedSingleton<IPromotionPolicy, TPolicy>(name);
        return this;
    }

    /// <inheritdoc />
    public IFailoverBuilder AddAuditSink<[DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.PublicConstructors)] TSink>()
        where TSink : class, IAuditSink
    {
        Services.AddSingleton<IAuditSink, TSink>();
        AddHostedService<AuditPump>();
        return this;
    }

    /// <inheritdoc />
    public IFailoverBuilder AddAuditFile(string path)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(path);
        if (PathRules.FindProblem(path) is { } problem)
        {
            throw new ArgumentException($"'{path}': {problem}", nameof(path));
        }

        Services.AddSingleton<IAuditSink>(provider => new JsonLinesAuditSink(path, provider.GetRequiredService<AuditSpace>()));
        AddHostedService<AuditPump>();
        return this;
    }

    private void AddLeaderService(ElectionUse use)
    {
        Add(Registrations.LeaderServices, use);
        Services.TryAddScoped(provider => provider.GetRequiredService<ElectionScope>().GetLeadership());
        if (use.NeedsKey)
        {
            // If AddElectionGroup was forgotten, the container's validation would otherwise fail before ours can name the cause.
            AddElectionKey();
        }
    }

    private void AddElectionKey() => Services.TryAddScoped(provider => provider.GetRequiredService<ElectionScope>().GetKey());

    private void AddHostedService<[DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.PublicConstructors)] TService>()
        where TService : class, IHostedService
    {
        if (!IsDesignTime)
        {
            Services.AddHostedService<TService>();
        }
    }

    private static void CheckKeySourceTime(KeySourceUse use, TimeSpan value, string name)
    {
        if (value < TimeSpan.FromMilliseconds(1) || value > TimeSpan.FromDays(1))
        {
            throw new ArgumentOutOfRangeException(name, value, $"{use.Call}: {name} must be from 1 ms to 1 day.");
        }
    }

    private static ElectionUse DescribeLeaderService(Type type, string election) =>
        type.IsGenericType && type.GetGenericTypeDefinition() == typeof(HostedLeaderService<>)
            ? new ElectionUse(nameof(FailoverBuilderExtensions.AddLeaderHostedService), type, election)
            {
                Job = type.GenericTypeArguments[0],
            }
            : new ElectionUse(nameof(AddLeaderService), type, election);

    private static void Add(ElectionUses uses, ElectionUse use)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(use.Election, "election");
        if (uses.FindDuplicate(use) is { } earlier)
        {
            throw new ArgumentException($"{earlier.Call} has already been called. Remove one of the two calls, or use another election.");
        }

        uses.Add(use);
    }
}
