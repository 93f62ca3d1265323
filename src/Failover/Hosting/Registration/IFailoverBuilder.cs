using System.Diagnostics.CodeAnalysis;
using Failover.Audit;
using Microsoft.Extensions.DependencyInjection;

namespace Failover;

/// <summary>
/// Configures Failover after <c>AddFailover</c>. The methods can be called in any order. Inconsistent registrations are reported when the
/// host starts.
/// </summary>
public interface IFailoverBuilder
{
    /// <summary>The service collection of the host.</summary>
    IServiceCollection Services { get; }

    /// <summary>
    /// Registers an election, which is then available as a keyed <see cref="ILeaderElection"/>. A host fails to start if it has
    /// settings for an election that its code does not mention, unless <see cref="ElectionOptions.Candidate"/> is set.
    /// </summary>
    /// <param name="name">The election's name: 1 to 100 letters, digits, <c>-</c>, <c>_</c> or <c>.</c>.</param>
    /// <param name="configure">
    /// An optional delegate that sets defaults. The <c>Elections:{name}</c> configuration section overrides them.
    /// </param>
    /// <exception cref="ArgumentException">The name is empty.</exception>
    IFailoverBuilder AddElection(string name, Action<ElectionOptions>? configure = null);

    /// <summary>
    /// Runs a service on the leader of an election. The service is resolved from a new scope for each leadership. If the application has
    /// registered <typeparamref name="TService"/>, that registration is used.
    /// </summary>
    /// <typeparam name="TService">The type of the leader service.</typeparam>
    /// <param name="election">The name of the election, which may be registered before or after this call.</param>
    /// <exception cref="ArgumentException">The name is empty, or the service is already registered for that election.</exception>
    IFailoverBuilder AddLeaderService<[DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.PublicConstructors)] TService>(
        string election)
        where TService : LeaderService;

    /// <summary>
    /// Adds a handler for an election's leadership events. Each registration resolves one instance from a dedicated scope when the host
    /// starts.
    /// </summary>
    /// <typeparam name="THandler">The type of the handler.</typeparam>
    /// <param name="election">The name of the election, which may be registered before or after this call.</param>
    /// <exception cref="ArgumentException">The name is empty, or the handler is already registered for that election.</exception>
    IFailoverBuilder AddLeadershipHandler<[DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.PublicConstructors)] THandler>(
        string election)
        where THandler : class, ILeadershipHandler;

    /// <summary>
    /// Registers a custom promotion policy. An election uses it if its <see cref="PromotionOptions.Policy"/> is set to this name. Call this
    /// method on every member.
    /// </summary>
    /// <typeparam name="TPolicy">The type of the policy, which is registered as a singleton.</typeparam>
    /// <param name="name">The policy's name: 1 to 100 letters, digits, <c>-</c>, <c>_</c> or <c>.</c>.</param>
    /// <exception cref="ArgumentException">The name is invalid or already registered.</exception>
    IFailoverBuilder AddPromotionPolicy<[DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.PublicConstructors)] TPolicy>(
        string name)
        where TPolicy : class, IPromotionPolicy;

    /// <summary>Adds a custom sink that receives the audit trail, so that the application can retain all of it.</summary>
    /// <typeparam name="TSink">The type of the sink, which is registered as a singleton.</typeparam>
    IFailoverBuilder AddAuditSink<[DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.PublicConstructors)] TSink>()
        where TSink : class, IAuditSink;

    /// <summary>Appends the audit trail to a local file, one JSON object per line, and flushes it to disk.</summary>
    /// <remarks>Writing pauses while the data directory needs the remaining space on the file's volume.</remarks>
    /// <param name="path">The path of the file. Its directory is created if necessary.</param>
    /// <exception cref="ArgumentException">The path is empty, or contains quotes or unexpanded variables.</exception>
    IFailoverBuilder AddAuditFile(string path);

    /// <summary>
    /// Makes this member release its leaderships and become ineligible once its health checks have reported Unhealthy for longer than
    /// <see cref="FailoverOptions.UnhealthyGracePeriod"/>. Degraded counts as healthy. A new process is ineligible until its checks pass,
    /// unless one of its elections is new, is vacant after a graceful shutdown or a handover, or is vacant with no eligible candidate.
    /// </summary>
    /// <remarks>
    /// A check that outlasts the grace period counts as unhealthy. It is cancelled 30 s later, and runs again once it has returned.
    /// </remarks>
    /// <param name="tags">
    /// Only checks with one of these tags are evaluated. If no tags are given, all checks are. Repeated calls add tags. Checks tagged
    /// <c>failover</c>, which report on the member itself, are always excluded.
    /// </param>
    IFailoverBuilder UseHealthChecks(params string[] tags);
}
