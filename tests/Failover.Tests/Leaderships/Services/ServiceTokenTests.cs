namespace Failover.Tests.Leaderships.Services;

/// <summary>The services of one election are cancelled independently.</summary>
public sealed class ServiceTokenTests
{
    [Fact]
    public async Task A_single_service_receives_the_token_of_its_leadership()
    {
        await using var harness = Harness.Create(builder => builder.AddLeaderService<ScriptedService>(Harness.Election));
        var received = new TaskCompletionSource<CancellationToken>(TaskCreationOptions.RunContinuationsAsynchronously);
        harness.Script.Body = (_, lost) => Task.FromResult(received.TrySetResult(lost));

        harness.Elect(term: 1);

        Assert.Equal(harness.Orders.Leadership!.Token, await received.Task.SoonAsync());
    }

    [Fact]
    public async Task A_blocked_callback_does_not_delay_the_cancellation_of_another_service()
    {
        await using var harness = CreateHarness();
        var mayReturn = new TaskCompletionSource();
        var (registered, cancelled) = (0, 0);
        harness.Script.Body = (leadership, lost) =>
        {
            Assert.Same(harness.Orders.Leadership, leadership);
            lost.Register(() =>
            {
                Interlocked.Increment(ref cancelled);
                mayReturn.Task.GetAwaiter().GetResult();
            });
            Interlocked.Increment(ref registered);
            return mayReturn.Task;
        };
        var lease = harness.Elect(term: 1);
        await Eventually.TrueAsync(() => registered == 2);

        lease.End("expired");

        await Eventually.TrueAsync(() => cancelled == 2);
        mayReturn.SetResult();
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_exception_filter_on_the_other_token_does_not_turn_a_stop_into_a_failure(bool waitsOnLost)
    {
        await using var harness = CreateHarness();
        var waiting = 0;
        harness.Script.Body = async (leadership, lost) =>
        {
            var (awaited, filtered) = waitsOnLost ? (lost, leadership.Token) : (leadership.Token, lost);

            // Continues inside the cancellation, when the other token may not be cancelled yet.
            var work = new TaskCompletionSource();
            awaited.Register(() => work.SetCanceled(awaited));
            Interlocked.Increment(ref waiting);
            try
            {
                await work.Task;
            }
            catch (OperationCanceledException) when (filtered.IsCancellationRequested)
            {
            }
        };
        harness.Elect(term: 1);
        await Eventually.TrueAsync(() => waiting == 2);

        harness.Orders.OnReleaseRequested(1, "handover");

        Assert.Equal("released orders 1", await harness.Driver.NextAsync());
        Assert.DoesNotContain(harness.Logs.Entries, entry => entry.Id is 1202 or 1203);
    }

    private static Harness CreateHarness() =>
        Harness.Create(builder => builder.AddLeaderService<ScriptedService>(Harness.Election).AddLeaderService<Sibling>(Harness.Election));

    private sealed class Sibling(ServiceScript script) : LeaderService
    {
        protected internal override Task ExecuteAsync(Leadership leadership, CancellationToken lost) => script.RunAsync(leadership, lost);
    }
}
