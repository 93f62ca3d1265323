namespace Failover.AspNetCore;

/// <summary>Options for the management API. <c>MapFailover</c> reads them once and reports all validation errors together.</summary>
public sealed class FailoverHttpOptions
{
    /// <summary>The name of the authorization policy for reads. Default: <see cref="FailoverPolicies.View"/>.</summary>
    public string ViewPolicy { get; set; } = FailoverPolicies.View;

    /// <summary>The name of the authorization policy for commands. Default: <see cref="FailoverPolicies.Operate"/>.</summary>
    public string OperatePolicy { get; set; } = FailoverPolicies.Operate;

    /// <summary>
    /// The claim that identifies an operator in the audit trail and when counting approvals. Its value must be unique per person. Default:
    /// null, which uses the identity's name or, if it has none, its subject (<c>sub</c>).
    /// </summary>
    /// <remarks>
    /// By default, ASP.NET Core renames a token's <c>sub</c> claim to <see cref="System.Security.Claims.ClaimTypes.NameIdentifier"/>.
    /// </remarks>
    public string? ActorClaim { get; set; }

    /// <summary>
    /// Enables development mode, in which unauthenticated loopback requests from this machine have full access as <c>anonymous</c>.
    /// Requests that came through a proxy or use another host name are rejected. Default: false.
    /// </summary>
    public bool AllowAnonymousOnLoopback { get; set; }

    /// <summary>
    /// The maximum number of open event streams on this member. Further requests receive 503. Default: 100. Range: 1 to 10,000.
    /// </summary>
    public int MaxEventStreams { get; set; } = 100;

    /// <summary>
    /// The maximum number of open event streams per caller. Further requests receive 429. Default: 10,000, so that only
    /// <see cref="MaxEventStreams"/> applies. Range: 1 to 10,000.
    /// </summary>
    /// <remarks>The default is high because a gateway may serve many users under one name.</remarks>
    public int MaxEventStreamsPerCaller { get; set; } = FailoverHttpOptionsRules.MaxStreams;

    /// <summary>
    /// The maximum number of commands per minute that one caller may send to this member. A small excess is queued; further commands
    /// receive 429 and are not recorded in the audit trail. Default: 600. Range: 1 to 1,000,000.
    /// </summary>
    public int MaxCommandsPerMinute { get; set; } = 600;

    /// <summary>
    /// The maximum number of read requests per minute that one caller may send to this member. A small excess is queued; further requests
    /// receive 429. Default: 12,000. Range: 1 to 1,000,000.
    /// </summary>
    public int MaxReadsPerMinute { get; set; } = 12_000;

    /// <summary>
    /// The interval between keep-alive comments on an event stream, which prevent proxies from closing an idle connection. Default: 15 s.
    /// Range: 1 s to 5 min.
    /// </summary>
    public TimeSpan HeartbeatInterval { get; set; } = TimeSpan.FromSeconds(15);

    /// <summary>
    /// The maximum duration of an event stream, after which the client must reconnect and is authorized again. Default: 1 h. Range: 1 s to
    /// 1 day.
    /// </summary>
    public TimeSpan EventStreamDuration { get; set; } = TimeSpan.FromHours(1);
}
