namespace Failover.Cli.Tests.Support;

/// <summary>
/// The base of test classes that start processes. Only a few of their tests run at once, because each start needs a core for about a
/// second, and many together would delay the other tests beyond their timeouts.
/// </summary>
public abstract class ProcessTests : IAsyncLifetime
{
    private static readonly SemaphoreSlim Slots = new(Environment.ProcessorCount + 1);

    public async ValueTask InitializeAsync() => await Slots.WaitAsync();

    public ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        Slots.Release();
        CleanUp();
        return ValueTask.CompletedTask;
    }

    /// <summary>Replaces <c>Dispose</c>, which xunit does not call on a class that has <see cref="DisposeAsync"/>.</summary>
    protected virtual void CleanUp()
    {
    }
}
