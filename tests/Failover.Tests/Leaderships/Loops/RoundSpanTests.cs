using System.Diagnostics;
using System.Threading.Channels;
using Failover.Leaderships;

namespace Failover.Tests.Leaderships.Loops;

/// <summary>The span <c>failover.round</c>.</summary>
[Collection<RunsAlone>]
public sealed class RoundSpanTests : IDisposable
{
    private readonly Channel<Activity> _spans = Channel.CreateUnbounded<Activity>();
    private readonly ActivityListener _listener = new()
    {
        Sample = (ref ActivityCreationOptions<ActivityContext> _) => ActivitySamplingResult.AllDataAndRecorded,
    };

    [Fact]
    public async Task Each_attempt_is_a_root_span_that_is_current_in_the_round()
    {
        Listen("Failover.Rounds");
        await using var harness = Harness.Create(failover => failover
            .AddPartitionSet("shards", 2).AddLeaderLoop<ScriptedRound>("shards", TimeSpan.FromSeconds(1)));
        Activity? current = null;
        harness.Script.Body = async (_, _) =>
        {
            await Task.Yield();
            current = Activity.Current;
        };
        using var request = new Activity("request");
        request.Start();

        ((LeaderElection)harness.Registry.Get("shards.1")).OnLeadershipBegan(7, harness.GrantLongLease());

        var first = await NextAsync();
        Assert.Same(first, current);
        await harness.PassAsync(1);
        var second = await NextAsync();
        Assert.Equal(3, new[] { request.TraceId, first.TraceId, second.TraceId }.Distinct().Count());
        Assert.Equal(("failover.round", null, ActivityStatusCode.Unset), (second.OperationName, second.ParentId, second.Status));
        Assert.Equal(
            [new("failover.election", "shards.1"), new("failover.term", 7L), new("failover.round", "ScriptedRound")], second.TagObjects);
    }

    [Fact]
    public async Task A_listener_of_the_other_source_changes_nothing_in_a_round()
    {
        Listen("Failover");
        await using var harness = LoopHarness.Create(interval: 1);
        var current = new TaskCompletionSource<Activity?>();
        harness.Script.Body = (_, _) => Task.FromResult(current.TrySetResult(Activity.Current));

        harness.ElectWithLongLease(term: 1);

        Assert.Null(await current.Task.SoonAsync());
    }

    [Theory]
    [InlineData(true, "IOException: Host=db;Password=(hidden)")]
    [InlineData(false, "UnreadableException: The exception's message could not be read.")]
    public async Task A_failed_round_has_a_masked_error_and_is_retried(bool isReadable, string expected)
    {
        Listen("Failover.Rounds");
        await using var harness = LoopHarness.Create(interval: 1);
        harness.Script.Body = (_, _) => throw (isReadable ? new IOException("Host=db;Password=secret") : new UnreadableException());

        harness.ElectWithLongLease(term: 1);

        var span = await NextAsync();
        Assert.Equal((ActivityStatusCode.Error, expected), (span.Status, span.StatusDescription));
        var tags = Assert.Single(span.Events).Tags.ToDictionary(tag => tag.Key, tag => $"{tag.Value}");
        Assert.Equal(expected, tags["exception.message"]);
        Assert.Contains(nameof(RoundSpanTests), tags["exception.stacktrace"], StringComparison.Ordinal);
        Assert.DoesNotContain(tags.Values, value => value.Contains("secret", StringComparison.Ordinal));
        await harness.WaitForDelayAsync(1);
    }

    [Theory]
    [InlineData(false, ActivityStatusCode.Unset, null)]
    [InlineData(true, ActivityStatusCode.Error, "The term made no progress within ProgressTimeout.")]
    public async Task A_cancelled_round_is_an_error_only_after_a_missed_deadline(
        bool isMissed, ActivityStatusCode status, string? description)
    {
        Listen("Failover.Rounds");
        await using var loop = new LimitedLoop(limit: 1);
        await loop.StartAsync(0);
        if (isMissed)
        {
            await loop.Harness.AdvanceAsync(20);
            await loop.Harness.Driver.NextAsync();
        }

        await loop.ReleaseAsync(0);

        var span = await NextAsync();
        Assert.Equal((status, description), (span.Status, span.StatusDescription));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_listener_that_throws_does_not_fail_the_round(bool throwsAtStart)
    {
        _listener.ShouldListenTo = source => source.Name == "Failover.Rounds";
        _listener.ActivityStarted = throwsAtStart ? Throw : null;
        _listener.ActivityStopped = Throw;
        ActivitySource.AddActivityListener(_listener);
        await using var harness = LoopHarness.Create(interval: 5);
        harness.Script.Body = (_, _) => Task.CompletedTask;

        harness.ElectWithLongLease(term: 1);

        await harness.AssertRoundAsync(term: 1);
        await harness.WaitForDelayAsync(5);

        static void Throw(Activity span) => throw new InvalidOperationException("broken");
    }

    public void Dispose() => _listener.Dispose();

    private void Listen(string source)
    {
        _listener.ShouldListenTo = candidate => candidate.Name == source;
        _listener.ActivityStopped = span => _spans.Writer.TryWrite(span);
        ActivitySource.AddActivityListener(_listener);
    }

    private Task<Activity> NextAsync() => _spans.Reader.ReadAsync().SoonAsync();

    private sealed class UnreadableException : Exception
    {
        public override string Message => throw new InvalidOperationException("broken");
    }
}
