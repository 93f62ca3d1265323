namespace Failover.Cli.Serving;

/// <summary>An operator or a viewer, with the name for the audit trail.</summary>
internal sealed record TokenHolder(string Name, bool Operates);
