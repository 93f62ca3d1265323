using Failover.IntegrationTests.Promises.Checks;
using Failover.IntegrationTests.Randomized;

namespace Failover.IntegrationTests.Promises;

/// <summary>Reads a group's keys from the store. A source is registered by its type, so each group has a subclass.</summary>
internal abstract class StoreKeySource(Application application, MemberInstance member, string group) : IElectionKeySource
{
    public Task<IReadOnlyCollection<string>> GetKeysAsync(CancellationToken cancellationToken) =>
        application.Sources.ReadAsync(member.Name, Workload.Of(group)!, cancellationToken);

    public sealed class Automatic(Application application, MemberInstance member) : StoreKeySource(application, member, "sourced-0");

    public sealed class OneApproval(Application application, MemberInstance member) : StoreKeySource(application, member, "sourced-1");

    public sealed class TwoApprovals(Application application, MemberInstance member) : StoreKeySource(application, member, "sourced-2");
}
