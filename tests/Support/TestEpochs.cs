using Failover.Elections;
using Failover.Storage;
using Microsoft.Extensions.Logging.Abstractions;

namespace Failover.TestSupport;

/// <summary>Epoch registries for members that take part in no handshake.</summary>
internal static class TestEpochs
{
    public static EpochRegistry Create() => Create(() => VoterList.First);

    public static EpochRegistry Create(Func<long> generation) =>
        new(TimeProvider.System, NullLogger<EpochRegistry>.Instance) { FindGeneration = generation };
}
