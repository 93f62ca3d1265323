namespace Comparison.Serving;

/// <summary>The body of a request to turn fencing on or off.</summary>
internal sealed record FenceRequest(bool IsOn);
