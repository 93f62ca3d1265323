namespace Failover.Cli.Tests.Following;

/// <summary>The elections of a generated vacancy.</summary>
internal enum Layout
{
    Election,
    PartitionSet,
    Group,
}
