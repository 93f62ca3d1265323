using Failover.Transport;

namespace Failover.Tests.Transport;

/// <summary>Work that many may ask for.</summary>
public sealed class AsyncOnceTests
{
    [Fact]
    public async Task It_runs_once_and_everybody_learns_of_its_end_or_failure()
    {
        var runs = 0;
        var end = new TaskCompletionSource();
        var run = new AsyncOnce(() =>
        {
            runs++;
            return end.Task;
        });

        var asked = new[] { run.StartAsync(), run.StartAsync() };
        Assert.All(asked, task => Assert.False(task.IsCompleted));
        end.SetException(new IOException("no"));

        foreach (var task in asked.Append(run.StartAsync()))
        {
            Assert.Equal("no", (await Assert.ThrowsAsync<IOException>(() => task.SoonAsync())).Message);
        }

        Assert.Equal(1, runs);
    }

    [Fact]
    public async Task Who_asks_while_it_starts_does_not_wait_for_the_start()
    {
        AsyncOnce? run = null;
        var isAsked = false;
        run = new AsyncOnce(() =>
        {
            isAsked = Threads.Finishes(() => _ = run!.StartAsync());
            return Task.CompletedTask;
        });

        await run.StartAsync().SoonAsync();

        Assert.True(isAsked);
    }
}
