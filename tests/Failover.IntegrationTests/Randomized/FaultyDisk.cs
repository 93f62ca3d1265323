using Failover.Diagnostics;

namespace Failover.IntegrationTests.Randomized;

/// <summary>Delays or fails the writes of one member, at the failpoints of the storage code.</summary>
internal sealed class FaultyDisk
{
    /// <summary>Failpoints are static; the execution context identifies the member that reached one.</summary>
    private static readonly AsyncLocal<FaultyDisk?> Current = new();

    private static readonly ManualResetEventSlim Never = new();

    /// <summary>The failpoints at which a real write could block or fail.</summary>
    public static IReadOnlyList<Failpoint> Writes { get; } =
    [
        Failpoint.EntriesFlushed, Failpoint.PromiseNotWritten, Failpoint.FileNotRenamed,
        Failpoint.SnapshotTaken, Failpoint.SnapshotReceived, Failpoint.NextLogWritten,
    ];

    public TimeSpan Delay { get; set; }

    public Failpoint? FailsAt { get; set; }

    /// <summary>Whether a write has failed, after which the member is allowed to stop.</summary>
    public bool HasFailed { get; private set; }

    public static void OnFailpoint(Failpoint failpoint)
    {
        if (Current.Value is not { } disk || !Writes.Contains(failpoint))
        {
            return;
        }

        Never.Wait(disk.Delay);
        if (disk.FailsAt == failpoint)
        {
            disk.HasFailed = true;
            throw new IOException($"Injected write failure at {failpoint}.");
        }
    }

    /// <summary>Applies this disk to all work that the calling async method starts from here on.</summary>
    public void Attach() => Current.Value = this;

    public void Repair() => (Delay, FailsAt) = (TimeSpan.Zero, null);
}
