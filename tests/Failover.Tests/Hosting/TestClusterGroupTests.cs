using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.Tests.Hosting;

/// <summary><see cref="TestCluster.WaitForGroupAsync"/> does not mistake an unread key source for an empty group.</summary>
public sealed class TestClusterGroupTests
{
    private readonly TaskCompletionSource<string[]> _keys = new(TaskCreationOptions.RunContinuationsAsynchronously);

    [Theory]
    [InlineData("acme", "globex")]
    [InlineData]
    public async Task The_wait_returns_the_keys_of_the_first_read(params string[] keys)
    {
        await using var cluster = new TestCluster(1, Configure, TolerantTimings.Apply);
        await cluster.StartAsync();

        var leaders = cluster.WaitForGroupAsync("tenant");
        Assert.False(leaders.IsCompleted);
        _keys.SetResult(keys);

        Assert.Equal(keys, (await leaders).Keys.Order(StringComparer.Ordinal));
    }

    [Theory]
    [InlineData("tenant")]
    [InlineData("Tenant")]
    public async Task The_timeout_names_the_unread_source_which_does_not_delay_another_group(string group)
    {
        await using var cluster = new TestCluster(1, Configure) { Patience = TimeSpan.Zero };
        await cluster.StartAsync();

        var error = await Assert.ThrowsAsync<TimeoutException>(() => cluster.WaitForGroupAsync(group));

        Assert.StartsWith($"After 0 s, the key source of '{group}' has not been read by n1.", error.Message, StringComparison.Ordinal);
        Assert.Empty(await cluster.WaitForGroupAsync("device"));
    }

    private void Configure(IFailoverBuilder failover)
    {
        failover.Services.AddSingleton(_keys);
        failover.AddElectionGroup("device").AddElectionGroup("tenant").UseKeys<DelayedKeys>("tenant", TimeSpan.FromMinutes(1));
    }

    private sealed class DelayedKeys(TaskCompletionSource<string[]> keys) : IElectionKeySource
    {
        public async Task<IReadOnlyCollection<string>> GetKeysAsync(CancellationToken cancellationToken) =>
            await keys.Task.WaitAsync(cancellationToken);
    }
}
