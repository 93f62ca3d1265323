namespace Comparison.Serving;

/// <summary>The body of a request to turn fencing on or off.</summary>
/// <param name="IsOn">Whether the databases reject stale terms.</param>
internal sealed record FenceCall(bool IsOn);
