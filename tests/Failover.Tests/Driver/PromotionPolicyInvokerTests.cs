using Failover.Driver;
using Failover.Operations;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;

namespace Failover.Tests.Driver;

public sealed class PromotionPolicyInvokerTests
{
    private const int PolicyFailed = 1512;

    private static readonly Evidence FirstElection = new()
    {
        Cause = VacancyCause.FirstElection,
        LeaseHasRunOut = true,
        Candidates = [],
        Connected = 1,
        Quorum = 1,
        Members = 1,
    };

    [Fact]
    public async Task The_failures_of_each_policy_are_logged_once_a_minute_but_every_verdict_has_the_cause()
    {
        using var log = new LogRecorder();
        var time = new ManualTime();
        await using var services = new ServiceCollection()
            .AddKeyedSingleton<IPromotionPolicy, FailingPolicy>("lag")
            .AddKeyedSingleton<IPromotionPolicy, FailingPolicy>("zone")
            .BuildServiceProvider();
        var invoker = new PromotionPolicyInvoker(services, TimeSpan.FromSeconds(5), time, log);

        await FailAsync("lag", "orders");
        Assert.Equal([PolicyFailed], log.TakeIds());

        time.Advance(TimeSpan.FromSeconds(59));
        await FailAsync("lag", "orders");
        await FailAsync("lag", "billing");
        Assert.Empty(log.TakeIds());

        await FailAsync("zone", "reports");
        Assert.Equal([PolicyFailed], log.TakeIds());

        await FailAsync("lag", "another-exception");
        Assert.Equal([PolicyFailed], log.TakeIds());

        time.Advance(TimeSpan.FromSeconds(1));
        await FailAsync("lag", "orders");
        Assert.Equal([PolicyFailed], log.TakeIds());

        async Task FailAsync(string policy, string election) => Assert.Equal(
            PromotionVerdict.RequireApproval($"the policy '{policy}' failed: no connection"),
            await invoker.DecideAsync(policy, new PromotionContext(election, 0, FirstElection, [])));
    }

    [Theory]
    [InlineData("timeout")]
    [InlineData("cancellation")]
    public async Task A_timeout_inside_the_policy_is_reported_as_its_exception(string election)
    {
        await using var services = new ServiceCollection().AddKeyedSingleton<IPromotionPolicy, FailingPolicy>("lag").BuildServiceProvider();
        var invoker = new PromotionPolicyInvoker(services, TimeSpan.FromSeconds(5), new ManualTime(), NullLogger.Instance);

        var verdict = await invoker.DecideAsync("lag", new PromotionContext(election, 0, FirstElection, []));

        Assert.Equal(PromotionVerdict.RequireApproval("the policy 'lag' failed: no connection"), verdict);
    }

    [Fact]
    public async Task A_policy_that_blocks_occupies_one_thread_per_vacancy_and_none_of_the_pool()
    {
        using var policy = new BlockingPolicy();
        var time = new ManualTime();
        await using var services = new ServiceCollection().AddKeyedSingleton<IPromotionPolicy>("lag", policy).BuildServiceProvider();
        var invoker = new PromotionPolicyInvoker(services, TimeSpan.FromSeconds(5), time, NullLogger.Instance);
        var timedOut = PromotionVerdict.RequireApproval("the policy 'lag' did not decide within 5 s");

        var first = DecideAsync("blocked");
        Assert.False(await policy.IsOnThreadPool.Task.SoonAsync());
        time.Advance(TimeSpan.FromSeconds(5));
        Assert.Equal(timedOut, await first.SoonAsync());

        var repeat = DecideAsync("blocked");
        Assert.Equal(PromotionVerdict.Promote(), await DecideAsync("other").SoonAsync());
        time.Advance(TimeSpan.FromSeconds(5));
        Assert.Equal(timedOut, await repeat.SoonAsync());

        policy.Unblock();
        Assert.Equal(PromotionVerdict.Promote(), await DecideAsync("blocked").SoonAsync());
        Assert.Equal(2, policy.BlockingCalls);

        Task<PromotionVerdict> DecideAsync(string election) =>
            invoker.DecideAsync("lag", new PromotionContext(election, 0, FirstElection, []));
    }

    [Fact]
    public async Task A_call_waits_while_256_others_block_their_threads()
    {
        using var policy = new BlockingPolicy();
        using var timeout = new CancellationTokenSource();
        var threads = new PolicyThreads();
        var blocked = Enumerable.Range(1, 255).Select(term => RunAsync("blocked", term, CancellationToken.None)).ToList();
        Assert.Equal(PromotionVerdict.Promote(), await RunAsync("other", 1, CancellationToken.None).SoonAsync());

        blocked.Add(RunAsync("blocked", 256, CancellationToken.None));
        var abandoned = RunAsync("other", 2, timeout.Token);
        var waiting = RunAsync("other", 3, CancellationToken.None);
        await timeout.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(abandoned.SoonAsync);

        policy.Unblock();
        Assert.Equal(PromotionVerdict.Promote(), await waiting.SoonAsync());
        await Task.WhenAll(blocked).SoonAsync();

        Task<PromotionVerdict> RunAsync(string election, long term, CancellationToken timedOut)
        {
            var context = new PromotionContext(election, term, FirstElection, []);
            return threads.RunAsync("lag", context, () => policy.DecideAsync(context, timedOut).AsTask(), timedOut);
        }
    }

    /// <summary>Blocks the calls for the election "blocked", and ignores their tokens.</summary>
    private sealed class BlockingPolicy : IPromotionPolicy, IDisposable
    {
        private readonly TaskCompletionSource _unblocked = new();
        private int _blockingCalls;

        public TaskCompletionSource<bool> IsOnThreadPool { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public int BlockingCalls => Volatile.Read(ref _blockingCalls);

        public ValueTask<PromotionVerdict> DecideAsync(PromotionContext context, CancellationToken cancellationToken)
        {
            if (context.Election == "blocked")
            {
                Interlocked.Increment(ref _blockingCalls);
                IsOnThreadPool.TrySetResult(Thread.CurrentThread.IsThreadPoolThread);
                _unblocked.Task.GetAwaiter().GetResult();
            }

            return ValueTask.FromResult(PromotionVerdict.Promote());
        }

        public void Unblock() => _unblocked.TrySetResult();

        public void Dispose() => Unblock();
    }

    private sealed class FailingPolicy : IPromotionPolicy
    {
        public ValueTask<PromotionVerdict> DecideAsync(PromotionContext context, CancellationToken cancellationToken) =>
            throw context.Election switch
            {
                "another-exception" => new EndOfStreamException("no connection"),
                "timeout" => new TimeoutException("no connection"),
                "cancellation" => new TaskCanceledException("no connection"),
                _ => new IOException("no connection"),
            };
    }
}
