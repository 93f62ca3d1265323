namespace Failover.Tests;

/// <summary>An election that an application registers itself, for its own tests for example.</summary>
internal sealed class CustomElection : ILeaderElection
{
    public string Name => "own";

    public ElectionSnapshot Current => Harness.Snapshot(1, "n1", isSelf: true);

    public bool IsLeader => true;

    public Leadership? Leadership => null;

    public Task<Leadership> WaitForLeadershipAsync(CancellationToken cancellationToken = default) => throw new NotSupportedException();

    public IAsyncEnumerable<ElectionSnapshot> WatchAsync(CancellationToken cancellationToken = default) => throw new NotSupportedException();

    public Task ResignAsync(string? reason = null, CancellationToken cancellationToken = default) => throw new NotSupportedException();

    public void ReportPosition(long position) => throw new NotSupportedException();

    public Task<ElectionSnapshot> HandOverAsync(string? target = null, CancellationToken cancellationToken = default) => throw new NotSupportedException();

    public Task<Leadership> ConfirmAsync(CancellationToken cancellationToken = default) => throw new NotSupportedException();
}
