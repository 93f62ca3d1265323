using Failover.Diagnostics;
using Failover.Leases;
using Failover.Operations;
using Failover.Shared;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Failover.Administration;

/// <summary>The configured alert receivers. Thread-safe.</summary>
internal sealed class AlertReceivers : IDisposable
{
    /// <summary>The timeout for one delivery attempt or check.</summary>
    private static readonly TimeSpan AttemptTimeout = TimeSpan.FromSeconds(10);

    private readonly FailoverMetrics _metrics;
    private readonly TimeProvider _time;
    private readonly WebhookReceiver? _webhook;

    public AlertReceivers(
        IOptions<FailoverOptions> options,
        FailoverMetrics metrics,
        [FromKeyedServices(FailoverClock.Key)] TimeProvider time)
    {
        _metrics = metrics;
        _time = time;
        var alerts = options.Value.Alerts;
        _webhook = alerts.Webhook is { } address ? new WebhookReceiver(new Uri(address)) : null;
        var command = alerts.Command is { } program ? new AlertCommand(program) : null;
        All = [.. new IAlertReceiver?[] { _webhook, command }.OfType<IAlertReceiver>()];
        foreach (var receiver in All)
        {
            metrics.AlertReceiverAdded(receiver.Kind);
        }
    }

    public IReadOnlyList<IAlertReceiver> All { get; }

    /// <summary>Checks whether the receiver is usable, without sending an alert.</summary>
    public Task<AlertProblem?> CheckAsync(IAlertReceiver receiver, CancellationToken cancellationToken) =>
        WithTimeoutAsync(receiver.CheckAsync, cancellationToken);

    /// <summary>Makes one delivery attempt.</summary>
    /// <returns>Null if the receiver accepted the alert.</returns>
    public async Task<AlertProblem?> SendAsync(IAlertReceiver receiver, Alert alert, CancellationToken cancellationToken)
    {
        var problem = await WithTimeoutAsync(token => receiver.SendAsync(alert, token), cancellationToken).ConfigureAwait(false);
        _metrics.AlertSent(receiver.Kind, isDelivered: problem is null);
        return problem;
    }

    /// <summary>Sends a test alert to each receiver, without retries.</summary>
    public async Task<AlertTest> TestAsync(string cluster, string member, CancellationToken cancellationToken)
    {
        var alert = new Alert(
            $"{cluster}/test-{Guid.NewGuid():N}",
            Alert.Test,
            cluster,
            Election: null,
            member,
            $"This is a test alert from member {member} of cluster {cluster}. Alerts about elections without a leader will arrive here.");
        return new AlertTest
        {
            Member = member,
            Receivers = await Task.WhenAll(All.Select(async receiver => new AlertTestResult
            {
                Receiver = receiver.Name,
                Problem = (await SendAsync(receiver, alert, cancellationToken).ConfigureAwait(false))?.Text,
            })).ConfigureAwait(false),
        };
    }

    public void Dispose() => _webhook?.Dispose();

    private async Task<AlertProblem?> WithTimeoutAsync(
        Func<CancellationToken, Task<AlertProblem?>> attempt, CancellationToken cancellationToken)
    {
        using var timeout = new CancellationTokenSource(AttemptTimeout, _time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
        try
        {
            // A receiver that ignores its token is abandoned. One that observes it gets the time to clean up, such as to end a process.
            var token = linked.Token;
            return await Task.Run(() => attempt(token), token).IgnoreLateFailure()
                .WaitAsync(AttemptTimeout + SupervisedLoop.StopTimeout, _time, CancellationToken.None).ConfigureAwait(false);
        }
        catch (Exception error) when (!cancellationToken.IsCancellationRequested)
        {
            return new AlertProblem(timeout.IsCancellationRequested
                ? $"no response within {AttemptTimeout.TotalSeconds} s"
                : $"{error.GetType().Name}: {AlertProblem.Quote(error.Message)}");
        }
    }
}
