namespace Failover.Shared;

/// <summary>The maximum lengths of the fields of an operator command, in characters.</summary>
internal static class CommandLimits
{
    /// <summary>The operator's name.</summary>
    public const int Actor = 200;

    /// <summary>The idempotency key.</summary>
    public const int Key = 100;

    /// <summary>The reason for the command.</summary>
    public const int Reason = 1_024;

    /// <summary>A member's address: the longest host name, a colon and a port.</summary>
    public const int Address = 260;
}
