using System.Threading.Channels;
using Failover.Administration;
using Failover.Diagnostics;
using Microsoft.Extensions.Options;

namespace Failover.Tests.Administration;

/// <summary>An alert that the receiver rejects is repeated while its problem lasts.</summary>
public sealed class AlertRepeatTests : IAlertReceiver, IAsyncDisposable
{
    private static readonly AlertProblem NotFound = new("it returned HTTP 404", IsTransient: false);
    private static readonly Alert Request = new("request-7", Alert.RequestOpened, "shop", "orders", "n1", "approve it");
    private static readonly Alert Resolution = Request with { Id = "request-7-over", Event = Alert.LeadsAgain, Ends = [Request.Id] };

    private readonly ManualTime _time = new();
    private readonly LogRecorder _logs = new();
    private readonly CancellationTokenSource _stopping = new();
    private readonly FailoverMetrics _metrics = new(() => null);
    private readonly Channel<Alert> _attempts = Channel.CreateUnbounded<Alert>();
    private readonly Channel<AlertProblem?> _responses = Channel.CreateUnbounded<AlertProblem?>();
    private readonly AlertReceivers _receivers;
    private readonly AlertDelivery _delivery;
    private readonly Task _running;
    private int _finished;

    public AlertRepeatTests()
    {
        _receivers = new AlertReceivers(Options.Create(new FailoverOptions()), _metrics, _time);
        _delivery = new AlertDelivery(_receivers, this, _time, _logs);
        _running = _delivery.RunAsync(_stopping.Token);
    }

    string IAlertReceiver.Name => "The receiver";

    string IAlertReceiver.Kind => "test";

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await _running;
        _stopping.Dispose();
        _receivers.Dispose();
        _metrics.Dispose();
        _logs.Dispose();
    }

    [Fact]
    public async Task A_rejected_alert_is_repeated_every_three_minutes_until_it_is_accepted()
    {
        await PostAsync(Request, NotFound);
        Pass(minutes: 2);
        await AssertIdleAsync();

        Pass(minutes: 1);
        await RespondAsync(Request, NotFound);
        Pass(minutes: 3);
        await RespondAsync(Request, null);

        Pass(minutes: 60);
        await AssertIdleAsync();
    }

    [Fact]
    public async Task A_repeat_that_fails_transiently_leaves_the_queue_and_honors_Retry_After()
    {
        await PostAsync(Request, NotFound);
        Pass(minutes: 3);
        await RespondAsync(Request, new AlertProblem("it returned HTTP 429", RetryAfter: TimeSpan.FromMinutes(10)));

        Pass(minutes: 9);
        await AssertIdleAsync();
        Pass(minutes: 1);
        await RespondAsync(Request, null);
    }

    [Fact]
    public async Task Nothing_is_repeated_after_the_resolution()
    {
        await PostAsync(Request, NotFound);
        await PostAsync(Resolution, NotFound);

        Pass(minutes: 60);
        await AssertIdleAsync();
    }

    [Fact]
    public async Task An_alert_that_is_resolved_before_it_fails_is_not_repeated()
    {
        _delivery.Post(Request);
        _delivery.Post(Resolution);
        await RespondAsync(Request, NotFound);
        await RespondAsync(Resolution, null);

        Pass(minutes: 60);
        await AssertIdleAsync();
    }

    [Fact]
    public async Task A_problem_that_returns_with_the_same_id_is_repeated()
    {
        var again = Request with { Text = "approve it again" };
        _delivery.Post(Request);
        _delivery.Post(Resolution);
        _delivery.Post(again);
        await RespondAsync(Request, null);
        await RespondAsync(Resolution, null);
        await RespondAsync(again, NotFound);

        Pass(minutes: 3);
        await RespondAsync(again, null);
    }

    [Fact]
    public async Task A_member_without_a_session_repeats_only_alerts_about_itself()
    {
        var outage = new Alert("outage", Alert.NoMajority, "shop", null, "n1", "no majority");
        await PostAsync(Request, NotFound);
        await PostAsync(outage, NotFound);

        Pass(minutes: 3, hasSession: false);
        await RespondAsync(outage, null);
        Pass(minutes: 3, hasSession: false);
        await AssertIdleAsync();

        Pass(minutes: 0);
        await RespondAsync(Request, null);
    }

    [Fact]
    public async Task An_alert_that_fails_transiently_blocks_the_queue_only_until_the_limit()
    {
        var delay = AlertDelivery.Limit + TimeSpan.FromSeconds(1);
        _delivery.Post(Request);
        await _attempts.Reader.ReadAsync(_stopping.Token).SoonAsync();
        _responses.Writer.TryWrite(new AlertProblem("it returned HTTP 503", RetryAfter: delay));

        await _time.PassAsync(delay);
        await RespondAsync(Request, new AlertProblem("it returned HTTP 503"));

        await AssertIdleAsync();
    }

    [Fact]
    public async Task Retry_After_delays_a_repeat_by_at_most_an_hour()
    {
        await PostAsync(Request, NotFound with { RetryAfter = TimeSpan.FromDays(1) });

        Pass(minutes: 60);

        await RespondAsync(Request, null);
    }

    [Fact]
    public async Task Alerts_are_repeated_one_at_a_time_and_oldest_first()
    {
        var later = Request with { Id = "request-8" };
        await PostAsync(Request, NotFound);
        Pass(minutes: 1);
        await PostAsync(later, NotFound);

        Pass(minutes: 3);
        await _attempts.Reader.WaitToReadAsync(_stopping.Token).SoonAsync();
        Pass(minutes: 0);
        await RespondAsync(Request, null);
        await AssertIdleAsync();

        Pass(minutes: 0);
        await RespondAsync(later, null);
    }

    Task<AlertProblem?> IAlertReceiver.CheckAsync(CancellationToken cancellationToken) => Task.FromResult<AlertProblem?>(null);

    async Task<AlertProblem?> IAlertReceiver.SendAsync(Alert alert, CancellationToken cancellationToken)
    {
        _attempts.Writer.TryWrite(alert);
        return await _responses.Reader.ReadAsync(cancellationToken);
    }

    private void Pass(int minutes, bool hasSession = true)
    {
        _time.Advance(TimeSpan.FromMinutes(minutes));
        _delivery.RepeatUndelivered(hasSession);
    }

    /// <summary>Alerts are delivered in order, so a new one arrives next only if the queue was empty.</summary>
    private Task AssertIdleAsync() => PostAsync(Request with { Id = $"other-{_finished}" }, null);

    private Task PostAsync(Alert alert, AlertProblem? response)
    {
        _delivery.Post(alert);
        return RespondAsync(alert, response);
    }

    private async Task RespondAsync(Alert expected, AlertProblem? response)
    {
        Assert.Same(expected, await _attempts.Reader.ReadAsync(_stopping.Token).SoonAsync());
        _responses.Writer.TryWrite(response);
        _finished++;
        await Eventually.TrueAsync(() => _logs.Of(1530).Concat(_logs.Of(1532)).Count() == _finished);
    }
}
