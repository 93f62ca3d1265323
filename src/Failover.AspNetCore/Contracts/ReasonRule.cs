namespace Failover.AspNetCore.Contracts;

/// <summary>When a command needs a reason.</summary>
internal enum ReasonRule
{
    /// <summary>Never.</summary>
    Optional,

    /// <summary>When the command is forced.</summary>
    WithForce,

    /// <summary>Always.</summary>
    Required,
}
