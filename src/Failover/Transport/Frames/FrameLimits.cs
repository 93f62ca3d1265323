namespace Failover.Transport;

/// <summary>
/// The size limits of a frame channel. The frame size limit applies in both directions; the others apply to the send queue.
/// </summary>
internal readonly record struct FrameLimits(int MaxFrameBytes, int MaxQueuedFrames, int MaxQueuedBytes);
