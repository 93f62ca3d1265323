namespace Failover.Cli.Commands;

/// <summary>A promotion request, at the revision that the operator reviewed.</summary>
internal sealed record RequestRevision(long Number, int Revision);
