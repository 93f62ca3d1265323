namespace Failover.Tests;

/// <summary>Starves this process's thread pool until it is disposed. Only for tests that run alone.</summary>
internal sealed class BlockedThreadPool : IDisposable
{
    private const int Blockers = 400;

    /// <summary>Not disposed, because the blocked threads may still be using it.</summary>
#pragma warning disable CA2213
    private readonly ManualResetEventSlim _release = new();
#pragma warning restore CA2213

    public BlockedThreadPool()
    {
        for (var i = 0; i < Blockers; i++)
        {
            ThreadPool.UnsafeQueueUserWorkItem(_ => _release.Wait(Eventually.Limit), null);
        }
    }

    public void Dispose() => _release.Set();
}
