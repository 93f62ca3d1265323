namespace Failover.IntegrationTests.Promises.Checks;

internal enum WorkloadKind
{
    Election,
    PartitionSet,

    /// <summary>A group whose keys come from a key source.</summary>
    SourcedGroup,

    /// <summary>A group whose keys the application passes to <c>SetAsync</c>.</summary>
    ManualGroup,
}
