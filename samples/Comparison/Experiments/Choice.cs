namespace Comparison.Experiments;

/// <summary>A student's answer to a promotion request.</summary>
internal enum Choice
{
    Approve,
    Reject,

    /// <summary>Leaves the request open, so that the old leader can return. It can be changed later.</summary>
    Wait,
}
