namespace Failover.Driver;

/// <summary>One item in the driver's inbox.</summary>
/// <param name="Handle">Called on the driver's thread with the current time.</param>
/// <param name="ArrivedAt">When it was posted, on the driver's clock.</param>
/// <param name="IsAwaited">Whether a caller waits for it, so that it must be handled even if the loop has failed.</param>
internal readonly record struct Input(Action<TimeSpan> Handle, TimeSpan ArrivedAt, bool IsAwaited);
