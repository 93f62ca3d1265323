using Failover.Diagnostics;

namespace Failover.Leaderships;

/// <summary>A leader service's exception as text. A repeat of another election's exception is counted instead of logged.</summary>
internal sealed record ServiceFailure(string Description, bool IsRepeat)
{
    /// <summary>Describes an exception for the cluster, with credentials masked.</summary>
    public static string Describe(string service, Exception error) => $"{service} failed: {ErrorText.Of(error)}";
}
