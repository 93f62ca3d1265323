namespace Failover.Coordination.Members;

/// <summary>Whether a change may be proposed now, must wait, or is rejected. A verdict that waits has no rejection.</summary>
internal readonly record struct AdmissionVerdict(bool MustWait, string? Rejection)
{
    public static AdmissionVerdict Allow => new(MustWait: false, Rejection: null);

    public static AdmissionVerdict Wait => new(MustWait: true, Rejection: null);

    public bool IsAllowed => !MustWait && Rejection is null;

    public static AdmissionVerdict Reject(string reason) => new(MustWait: false, reason);
}
