namespace Failover.Cli.CommandLine;

/// <summary>When the server requires a reason.</summary>
internal enum ReasonRule
{
    Optional,
    WithForce,
    Required,
}
