namespace Failover.Cli.CommandLine;

/// <summary>The elections that a command line refers to.</summary>
internal abstract record Selection(IReadOnlyList<ElectionStatus> Elections)
{
    /// <summary>The election that the command line names, or the only one that exists.</summary>
    public sealed record One(ElectionStatus Election) : Selection([Election]);

    /// <summary>The elections of a partition set, a group, a pattern or a filter, however few, and the status that has them.</summary>
    public sealed record Several(ClusterStatus Status, IReadOnlyList<ElectionStatus> Elections) : Selection(Elections)
    {
        /// <summary>The parts of the command line for which the command is already known to fail.</summary>
        public IReadOnlyList<ElectionReport> Failures { get; init; } = [];
    }
}
