using Failover.AspNetCore.Access;
using Failover.AspNetCore.Queries;
using Failover.AspNetCore.Routing;
using Failover.Serialization;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace Failover.AspNetCore.Events;

/// <summary>
/// One client's event stream. The next status is requested only after the previous one has been sent, so a slow client skips status
/// updates. It never skips an audit record that is still retained and visible to it.
/// </summary>
internal sealed class EventStream(ManagementApi api, ClusterView view, HttpResponse response, long? after) : IAsyncDisposable
{
    private const int BatchSize = 100;

    private static readonly TimeSpan ReconnectDelay = TimeSpan.FromSeconds(1);

    private readonly EventWriter _writer = new();
    private readonly PeriodicTimer _heartbeat = new(api.Options.HeartbeatInterval, api.Clock);
    private Task? _nextHeartbeat;
    private long? _last = after;

    /// <summary>Whether the client is only notified of changes, and then reads what it needs.</summary>
    public bool IsChangesOnly { get; init; }

    /// <summary>The part of each status that the client needs.</summary>
    public required StatusExcerpt Excerpt { get; init; }

    /// <summary>Sends events until the source is cancelled or the client disconnects, and then cancels the source.</summary>
    public async Task RunAsync(CancellationTokenSource ending)
    {
        response.HttpContext.Features.Get<IHttpResponseBodyFeature>()?.DisableBuffering();

        // Disables response buffering in reverse proxies such as nginx.
        response.Headers["X-Accel-Buffering"] = "no";
        await using var states = api.Operations.WatchAsync(ending.Token).GetAsyncEnumerator(ending.Token);
        var next = states.MoveNextAsync().AsTask();
        try
        {
            _writer.WriteRetry(ReconnectDelay);
            await SendAsync(ending.Token);
            while (await SendHeartbeatsUntilAsync(next, ending.Token))
            {
                await SendAsync(states.Current, ending.Token);
                next = states.MoveNextAsync().AsTask();
            }
        }
        catch (OperationCanceledException) when (ending.IsCancellationRequested)
        {
            // The host is stopping, the stream has reached its maximum duration, or the client has disconnected.
        }
        finally
        {
            await ending.CancelAsync();
            await ((Task)next).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync()
    {
        _heartbeat.Dispose();
        return ValueTask.CompletedTask;
    }

    private async Task<bool> SendHeartbeatsUntilAsync(Task<bool> next, CancellationToken cancellationToken)
    {
        while (await Task.WhenAny(next, _nextHeartbeat ??= _heartbeat.WaitForNextTickAsync(cancellationToken).AsTask()) != next)
        {
            await _nextHeartbeat;
            _nextHeartbeat = null;
            _writer.WriteComment("still there");
            await SendAsync(cancellationToken);
        }

        return await next;
    }

    private async Task SendAsync(ClusterStatus status, CancellationToken cancellationToken)
    {
        if (IsChangesOnly)
        {
            _writer.Write("change", status.AuditCount, status.Index, FailoverJson.Default.Int64);
            await SendAsync(cancellationToken);
            return;
        }

        _last ??= status.AuditCount;
        while (view.ReadWithOlderDecisions(_last.Value, BatchSize) is { Count: > 0 } records)
        {
            foreach (var record in await view.FilterAsync(records))
            {
                _writer.Write("audit", record.Number, record, FailoverJson.Default.AuditRecord);
            }

            // Includes filtered records, so that a reconnecting client resumes after them.
            _last = records[^1].Number;
            await SendAsync(cancellationToken);
        }

        var part = Excerpt.Of(await view.FilterAsync(status), cancellationToken);
        _writer.Write("status", _last.Value, part, FailoverJson.Default.ClusterStatus);
        await SendAsync(cancellationToken);
    }

    private async Task SendAsync(CancellationToken cancellationToken)
    {
        await response.Body.WriteAsync(_writer.Written, cancellationToken);
        await response.Body.FlushAsync(cancellationToken);
        _writer.Clear();
    }
}
