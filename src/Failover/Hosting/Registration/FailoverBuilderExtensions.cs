using System.Diagnostics.CodeAnalysis;
using Failover.Configuration;
using Failover.Hosting;
using Failover.Leaderships;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;

namespace Failover;

/// <summary>Extension methods for configuring Failover after <c>AddFailover</c>.</summary>
public static class FailoverBuilderExtensions
{
    /// <summary>
    /// Repeats a round of work on the leader of an election, or of each key or partition. Every term starts a round, a round must be safe
    /// to repeat, and its fields last for one round.
    /// </summary>
    /// <remarks>
    /// A round that throws is retried after 1 s, and the delay doubles up to the interval. A random factor from 0.5 to 1 shortens each
    /// delay, so that keys that failed together do not retry together. After
    /// <see cref="LeaderLoopOptions.RetryPeriod"/>, or at once for a <see cref="Fencing.StaleTermException"/>, the loop fails like a
    /// <see cref="LeaderService"/>. To detect a round that hangs, set <see cref="ElectionOptions.ProgressTimeout"/>. The loop's delays do
    /// not use the application's <see cref="TimeProvider"/>.
    /// </remarks>
    /// <typeparam name="TRound">The type of the work, which is resolved from a new scope for each round.</typeparam>
    /// <param name="builder">The builder returned by <c>AddFailover</c>.</param>
    /// <param name="election">The name of the election, group or partition set, which may be registered before or after this call.</param>
    /// <param name="interval">The time between the starts of rounds, from 1 ms to 1 hour. Rounds never overlap or catch up.</param>
    /// <param name="configure">An optional delegate that changes the loop's other settings.</param>
    /// <exception cref="ArgumentException">An argument or a setting is invalid, or that election already has the class.</exception>
    public static IFailoverBuilder AddLeaderLoop<[DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.PublicConstructors)] TRound>(
        this IFailoverBuilder builder, string election, TimeSpan interval, Action<LeaderLoopOptions>? configure = null)
        where TRound : class, ILeaderRound
    {
        ArgumentNullException.ThrowIfNull(builder);
        FailoverServices.GetOrAdd(builder.Services).AddLeaderLoop<TRound>(election, interval, configure);
        return builder;
    }

    /// <summary>
    /// Runs an existing hosted service, such as a <see cref="BackgroundService"/>, only on the leader of an election. A new instance is
    /// created and started when each leadership begins, and stopped when it ends.
    /// </summary>
    /// <remarks>
    /// <para>
    /// Use this method instead of <c>AddHostedService</c>, which runs the service on every member. A host with both registrations fails to
    /// start. All <see cref="IHostedLifecycleService"/> methods are called, in the same order as in a host. A service that fences its
    /// writes should take its <see cref="Leadership"/> as a constructor parameter. Do not use the term of
    /// <see cref="ILeaderElection.Current"/> as a fencing token, because it may already belong to the next leader.
    /// </para>
    /// <para>
    /// The token of each stop method is cancelled one second after the leadership has ended, or after the call if that is later. While the
    /// leadership is held, as in a handover, it is cancelled only <see cref="ElectionOptions.StopTimeout"/> after the service has failed.
    /// It is never cancelled under <see cref="StuckServiceAction.TerminateProcess"/>.
    /// As in a host, a service lives until it is stopped, even if its <c>ExecuteAsync</c> returns. Its stop methods or its disposal must
    /// end its work, because anything that they leave running overlaps the next term.
    /// </para>
    /// <para>
    /// A failure is logged at once, and its action follows when the service has stopped. If the <c>StopAsync</c> of a
    /// <see cref="BackgroundService"/> throws, omits the base call or limits its duration, the member disposes of the service and waits for
    /// <c>ExecuteAsync</c>. After <c>StopTimeout</c>, or shortly before a shutdown's time limit, it logs event 1214 and hands over anyway.
    /// </para>
    /// </remarks>
    /// <typeparam name="TService">The type of the hosted service.</typeparam>
    /// <param name="builder">The builder returned by <c>AddFailover</c>.</param>
    /// <param name="election">The name of the election, which may be registered before or after this call.</param>
    /// <exception cref="ArgumentException">
    /// The name is empty, the service is already registered for that election, or <c>AddHostedService</c> was called for it.
    /// </exception>
    public static IFailoverBuilder AddLeaderHostedService<
        [DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.PublicConstructors)] TService
    >(this IFailoverBuilder builder, string election)
        where TService : class, IHostedService
    {
        ArgumentNullException.ThrowIfNull(builder);

        // Fail early, so that the stack trace shows the offending call. Later or indirect registrations are detected at host startup.
        if (builder.Services.Any(service =>
            service.ServiceType == typeof(IHostedService) && !service.IsKeyedService && service.ImplementationType == typeof(TService)))
        {
            var use = new ElectionUse(nameof(AddLeaderHostedService), typeof(TService), election);
            throw new ArgumentException(RegistrationCheck.RunsEverywhere(use, typeof(TService)), nameof(builder));
        }

        builder.Services.TryAddScoped<TService>();
        return builder.AddLeaderService<HostedLeaderService<TService>>(election);
    }

    /// <summary>
    /// Declares a group of elections, one for each key. The keys come from <see cref="UseKeys"/> or <see cref="IElectionGroups"/>. Loops,
    /// leader services and handlers that are added under the group's name apply to each of its elections.
    /// </summary>
    /// <remarks>
    /// A leader service receives its <see cref="ElectionKey"/> through constructor injection.
    /// </remarks>
    /// <param name="builder">The builder returned by <c>AddFailover</c>.</param>
    /// <param name="name">The group's name: 1 to 32 letters, digits, <c>-</c>, <c>_</c> or <c>.</c>.</param>
    /// <param name="configure">
    /// An optional delegate that sets defaults for all elections of the group. The <c>Elections:{name}</c> configuration section overrides
    /// them.
    /// </param>
    /// <exception cref="ArgumentException">The name is invalid.</exception>
    public static IFailoverBuilder AddElectionGroup(this IFailoverBuilder builder, string name, Action<ElectionOptions>? configure = null)
    {
        ArgumentNullException.ThrowIfNull(builder);
        FailoverServices.GetOrAdd(builder.Services).AddElectionGroup(name, configure);
        return builder;
    }

    /// <summary>
    /// Keeps this member's elections in a group equal to the keys that a source returns. The source is read when the host has started, and
    /// then periodically.
    /// </summary>
    /// <remarks>
    /// If a read fails or times out, the member keeps its keys, and retries with a backoff from 1 s to 30 s. Each successful read also
    /// undoes the changes that the application has made to the group through <see cref="IElectionGroups"/>.
    /// </remarks>
    /// <typeparam name="TSource">
    /// The type of the source, which is resolved from a new scope for each read. If the application has registered it, that registration is
    /// used.
    /// </typeparam>
    /// <param name="builder">The builder returned by <c>AddFailover</c>.</param>
    /// <param name="group">The name of the group, which may be registered before or after this call.</param>
    /// <param name="interval">The time between reads, from 1 ms to 1 day.</param>
    /// <param name="configure">An optional delegate that changes the source's other settings.</param>
    /// <exception cref="ArgumentException">The name or a time is invalid, or the group already has a key source.</exception>
    public static IFailoverBuilder UseKeys<[DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.PublicConstructors)] TSource>(
        this IFailoverBuilder builder, string group, TimeSpan interval, Action<KeySourceOptions>? configure = null)
        where TSource : class, IElectionKeySource
    {
        ArgumentNullException.ThrowIfNull(builder);
        var options = new KeySourceOptions();
        configure?.Invoke(options);
        FailoverServices.GetOrAdd(builder.Services).UseKeys<TSource>(group, interval, options);
        return builder;
    }

    /// <summary>
    /// Declares a set of partitions, which are spread evenly over the members. Loops, leader services and handlers that are added under the
    /// set's name apply to each partition. A round or a service receives its <see cref="PartitionInfo"/> through constructor injection.
    /// </summary>
    /// <inheritdoc cref="AddPartitionedLeaderService" path="/remarks|/param"/>
    /// <exception cref="ArgumentException">The name or the count is invalid, or the set already has another count.</exception>
    public static IFailoverBuilder AddPartitionSet(
        this IFailoverBuilder builder, string name, int partitions, Action<ElectionOptions>? configure = null)
    {
        ArgumentNullException.ThrowIfNull(builder);
        FailoverServices.GetOrAdd(builder.Services).AddPartitionSet(new PartitionSet(name, partitions), configure);
        return builder;
    }

    /// <summary>
    /// Runs one instance of a leader service for each partition of a set, and spreads the partitions evenly over the members. The service
    /// receives its <see cref="PartitionInfo"/> through constructor injection.
    /// </summary>
    /// <remarks>
    /// Each partition has its own election, such as <c>orders.3</c>. The first member commits the count to the log, and a member with
    /// another count leads no partition.
    /// </remarks>
    /// <typeparam name="TService">The type of the leader service, which is resolved from a new scope for each leadership.</typeparam>
    /// <param name="builder">The builder returned by <c>AddFailover</c>.</param>
    /// <param name="name">The set's name: 1 to 95 letters, digits, <c>-</c>, <c>_</c> or <c>.</c>.</param>
    /// <param name="partitions">The number of partitions, from 1 to <see cref="PartitionSet.MaxCount"/>.</param>
    /// <param name="configure">
    /// An optional delegate that sets defaults for all partitions. The <c>Elections:{name}</c> configuration section overrides them.
    /// </param>
    /// <exception cref="ArgumentException">
    /// The name or the count is invalid, or the set is already registered with another count or with this service.
    /// </exception>
    public static IFailoverBuilder AddPartitionedLeaderService<
        [DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.PublicConstructors)] TService
    >(this IFailoverBuilder builder, string name, int partitions, Action<ElectionOptions>? configure = null)
        where TService : LeaderService
    {
        ArgumentNullException.ThrowIfNull(builder);
        FailoverServices.GetOrAdd(builder.Services).AddPartitionedLeaderService<TService>(new PartitionSet(name, partitions), configure);
        return builder;
    }
}
