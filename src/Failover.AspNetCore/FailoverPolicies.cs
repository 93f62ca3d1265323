namespace Failover.AspNetCore;

/// <summary>The names of the authorization policies that the application defines for the management API.</summary>
public static class FailoverPolicies
{
    /// <summary>The policy for reading status, evidence and the audit trail. If it is not defined, <see cref="Operate"/> is used.</summary>
    public const string View = "Failover.View";

    /// <summary>The policy for sending commands. If it is not defined, commands are denied.</summary>
    /// <remarks>There is no default, because an application's authenticated users are rarely its operators.</remarks>
    public const string Operate = "Failover.Operate";
}
