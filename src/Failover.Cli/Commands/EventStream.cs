using System.Net;
using System.Net.ServerSentEvents;
using System.Runtime.CompilerServices;
using System.Text.Json;
using Failover.Audit;

namespace Failover.Cli.Commands;

/// <summary>
/// Streams a cluster's events. If a member fails, hangs or stops, the stream resumes at the next one after the last record. Audit records
/// are delivered once and in order; outdated statuses are dropped.
/// </summary>
internal sealed class EventStream(ClusterClient client, Printer printer, TimeProvider clock)
{
    private static readonly TimeSpan DelayWhenNoneAnswers = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan DelayAfterBriefStream = TimeSpan.FromMilliseconds(250);

    private long _last;
    private long _index = -1;
    private int _silent;

    /// <summary>Streams events until cancelled.</summary>
    /// <param name="after">The number of the last audit record already seen.</param>
    /// <param name="cancellationToken">Stops the stream.</param>
    public async IAsyncEnumerable<WatchedEvent> FollowAsync(long after, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        _last = after;
        while (true)
        {
            var server = client.Current;
            var began = clock.GetTimestamp();
            await using var events = ReadAsync(server, cancellationToken).GetAsyncEnumerator(cancellationToken);
            string? ended = null;
            while (ended is null)
            {
                try
                {
                    ended = await events.MoveNextAsync() ? null : "the server closed the stream";
                }
                catch (Exception error) when (IsOfTheMember(error, cancellationToken))
                {
                    ended = ConnectionFailure.Describe(server, error);
                }

                if (ended is null && IsNew(events.Current))
                {
                    yield return events.Current;
                }
            }

            await MoveOnAsync(server, ended, clock.GetElapsedTime(began), cancellationToken);
        }
    }

    private async Task MoveOnAsync(ServerAddress server, string why, TimeSpan lived, CancellationToken cancellationToken)
    {
        client.MoveOn();
        var isAround = ++_silent % client.ServerCount == 0;
        if (_silent <= client.ServerCount)
        {
            printer.Remark(Piece.Quiet(isAround && client.ServerCount > 1
                ? $"{server}: {why}; no other member responds, retrying"
                : $"{server}: {why}; reconnecting to {client.Current}"));
        }

        if (isAround)
        {
            // Every member has failed once. Back off, but keep trying in case one returns.
            await Task.Delay(DelayWhenNoneAnswers, clock, cancellationToken);
        }
        else if (_silent == 1 && lived < DelayAfterBriefStream)
        {
            await Task.Delay(DelayAfterBriefStream, clock, cancellationToken);
        }
    }

    private async IAsyncEnumerable<WatchedEvent> ReadAsync(
        ServerAddress server,
        [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        using var response = await client.OpenEventsAsync(_last, cancellationToken);
        if (response.StatusCode != HttpStatusCode.OK)
        {
            var body = await response.Content.ReadAsByteArrayAsync(cancellationToken);
            var answer = ServerResponse.Of(server, response, body);
            if (answer.IsUndecided)
            {
                throw new HttpRequestException(ResponseReader.Describe(answer));
            }

            throw ResponseReader.Refusal(answer, key: null);
        }

        if (response.Content.Headers.ContentType?.MediaType != "text/event-stream")
        {
            throw ResponseReader.NotUnderstood(server, "an event stream");
        }

        await using var stream = new IdleStream(
            await response.Content.ReadAsStreamAsync(cancellationToken), ClusterClient.StreamIdleTimeout, clock);
        await foreach (var item in SseParser.Create(stream).EnumerateAsync(cancellationToken))
        {
            if (Decode(item, server) is { } decoded)
            {
                if (decoded.Status is { HasSession: false } status && status.Index < _index && client.ServerCount > 1)
                {
                    // A partitioned member receives no events, which would look like an idle cluster.
                    throw new HttpRequestException("the member is disconnected from the cluster");
                }

                _silent = 0;
                yield return decoded;
            }
        }
    }

    private static WatchedEvent? Decode(SseItem<string> item, ServerAddress server) => item.EventType switch
    {
        "status" => new WatchedEvent
        {
            Event = "status",
            Server = server.ToString(),
            Status = ContractJson.Read<ClusterStatus>(item.Data),
        },
        "audit" => new WatchedEvent
        {
            Event = "audit",
            Server = server.ToString(),
            Audit = ContractJson.Read<AuditRecord>(item.Data),
        },
        _ => null,
    };

    /// <summary>Filters out duplicates and outdated statuses, which can arrive after a reconnect.</summary>
    private bool IsNew(WatchedEvent happened)
    {
        if (happened.Audit is { } record && record.Number > _last)
        {
            _last = record.Number;
            return true;
        }

        if (happened.Status is { } status && status.Index >= _index)
        {
            _index = status.Index;
            return true;
        }

        return false;
    }

    private static bool IsOfTheMember(Exception error, CancellationToken cancellationToken) =>
        !cancellationToken.IsCancellationRequested
        && error is HttpRequestException or IOException or TimeoutException or OperationCanceledException or JsonException;
}
