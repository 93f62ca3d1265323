using Failover.Elections;
using Failover.Storage;
using Microsoft.Extensions.Logging.Abstractions;

namespace Failover.TestSupport;

/// <summary>Books of marks for members that nobody shakes hands with.</summary>
internal static class TestEpochs
{
    public static EpochRegistry Create() => Create(() => VoterList.First);

    public static EpochRegistry Create(Func<long> generation) =>
        new(TimeProvider.System, NullLogger<EpochRegistry>.Instance) { FindGeneration = generation };
}
