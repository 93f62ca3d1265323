using System.Collections.Concurrent;
using System.Net.Sockets;
using Failover.Administration;
using Failover.Diagnostics;
using Microsoft.Extensions.Options;

namespace Failover.Tests.Administration;

/// <summary>A receiver that throws, hangs or ignores cancellation is logged and retried, and its queue is bounded.</summary>
public sealed class AlertDeliveryTests : IAlertReceiver, IDisposable
{
    private readonly ManualTime _time = new();
    private readonly LogRecorder _logs = new();
    private readonly CancellationTokenSource _stopping = new();
    private readonly FailoverMetrics _metrics = new(() => null);
    private readonly ConcurrentQueue<string> _attempts = new();
    private readonly AlertReceivers _receivers;
    private readonly AlertDelivery _delivery;
    private Func<CancellationToken, Task> _firstAttempt = _ => Task.CompletedTask;
    private Exception? _checkFailure;

    public AlertDeliveryTests()
    {
        _receivers = new AlertReceivers(Options.Create(new FailoverOptions()), _metrics, _time);
        _delivery = new AlertDelivery(_receivers, this, _time, _logs);
    }

    string IAlertReceiver.Name => "The receiver";

    string IAlertReceiver.Kind => "test";

    public void Dispose()
    {
        _stopping.Cancel();
        _stopping.Dispose();
        _receivers.Dispose();
        _metrics.Dispose();
        _logs.Dispose();
    }

    [Theory]
    [InlineData("throws", "SocketException")]
    [InlineData("hangs", "no response within 10 s")]
    [InlineData("ignores cancellation", "no response within 10 s")]
    public async Task A_failed_attempt_is_logged_and_retried_in_order(string fault, string problem)
    {
        _firstAttempt = token => fault == "throws"
            ? throw new SocketException((int)SocketError.NotConnected)
            : Task.Delay(Timeout.InfiniteTimeSpan, _time, fault == "hangs" ? token : CancellationToken.None);
        Post("1");
        Post("2");

        var running = RunUntilAsync(() => _attempts.Count == 3);
        await Eventually.TrueAsync(() => !_attempts.IsEmpty);
        await (fault == "throws" ? Task.CompletedTask : _time.PassAsync(TimeSpan.FromSeconds(15)));
        await _logs.WaitForAsync(1531, problem);
        await _time.PassAsync(TimeSpan.FromSeconds(1));
        await running.SoonAsync();

        Assert.Equal(["1", "1", "2"], _attempts);
    }

    [Fact]
    public async Task A_startup_check_that_throws_is_retried_and_then_logged()
    {
        _checkFailure = new SocketException((int)SocketError.NotConnected);

        await _time.DoneAsync(_delivery.CheckAsync(_stopping.Token), TimeSpan.FromSeconds(1));

        Assert.Single(_logs.Of(1533));
    }

    [Fact]
    public async Task Alerts_that_overflow_the_queue_or_remain_at_the_stop_are_logged()
    {
        _firstAttempt = token => Task.Delay(Timeout.InfiniteTimeSpan, _time, token);
        for (var i = 0; i <= AlertDelivery.MaxWaiting; i++)
        {
            Post($"{i}");
        }

        await RunUntilAsync(() => !_attempts.IsEmpty).SoonAsync();

        Assert.Equal(["1"], _attempts);
        Assert.Matches("20000 newer alerts are waiting.*: 0$", Assert.Single(_logs.Of(1532)));
        Assert.Contains("20001 alerts", Assert.Single(_logs.Of(1570)), StringComparison.Ordinal);
    }

    Task<AlertProblem?> IAlertReceiver.CheckAsync(CancellationToken cancellationToken) =>
        _checkFailure is null ? Task.FromResult<AlertProblem?>(null) : throw _checkFailure;

    async Task<AlertProblem?> IAlertReceiver.SendAsync(Alert alert, CancellationToken cancellationToken)
    {
        _attempts.Enqueue(alert.Text);
        await (_attempts.Count == 1 ? _firstAttempt(cancellationToken) : Task.CompletedTask);
        return null;
    }

    private void Post(string text) => _delivery.Post(new Alert(text, Alert.Test, "test", null, "n1", text));

    private async Task RunUntilAsync(Func<bool> condition)
    {
        var running = _delivery.RunAsync(_stopping.Token);
        await Eventually.TrueAsync(condition);
        await _stopping.CancelAsync();
        await running;
    }
}
