namespace TaskDispatch.Cluster;

/// <summary>The delay and loss of a link.</summary>
/// <param name="Delay">The delay of each chunk.</param>
/// <param name="Loss">The fraction of chunks that are lost and retransmitted. Must be less than 1.</param>
public sealed record LinkShape(TimeSpan Delay, double Loss)
{
    /// <summary>A link without delay or loss.</summary>
    public static LinkShape Unimpaired { get; } = new(TimeSpan.Zero, 0);
}
