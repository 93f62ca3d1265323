namespace Failover.Cli.Serving;

/// <summary>An operator or viewer.</summary>
/// <param name="Name">The name for the audit trail.</param>
/// <param name="Operates">Whether the user may run commands in addition to viewing.</param>
internal sealed record TokenHolder(string Name, bool Operates);
