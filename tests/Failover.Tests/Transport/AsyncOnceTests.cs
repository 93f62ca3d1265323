using Failover.Transport;

namespace Failover.Tests.Transport;

public sealed class AsyncOnceTests
{
    [Fact]
    public async Task The_work_runs_once_and_all_callers_see_its_result_or_failure()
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
    public async Task A_concurrent_caller_does_not_block_on_the_start()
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
