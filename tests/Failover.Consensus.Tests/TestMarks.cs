using Failover.Storage;
using Failover.Transport;
using Microsoft.Extensions.Logging.Abstractions;

namespace Failover.Consensus.Tests;

/// <summary>Books of marks for members that nobody shakes hands with.</summary>
internal static class TestMarks
{
    public static MarkBook Create() => Create(() => MembershipInfo.First);

    public static MarkBook Create(Func<long> generation) =>
        new(TimeProvider.System, NullLogger<MarkBook>.Instance) { FindGeneration = generation };
}
