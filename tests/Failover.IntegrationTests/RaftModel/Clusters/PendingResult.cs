namespace Failover.IntegrationTests.RaftModel.Clusters;

/// <summary>The result of a proposal or a confirmation; null while it is pending.</summary>
internal sealed class PendingResult
{
    private volatile object? _value;

    /// <summary>Whether the entry was applied, or the leadership confirmed. A failed proposal may still be committed.</summary>
    public bool? Value => (bool?)_value;

    /// <summary>Only the first result counts.</summary>
    public void Set(bool value) => Interlocked.CompareExchange(ref _value, value, null);
}
