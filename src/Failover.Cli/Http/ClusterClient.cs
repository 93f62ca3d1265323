using System.Net.Http.Headers;
using System.Text.Json;

namespace Failover.Cli.Http;

/// <summary>
/// Sends requests to any available member. If one is unreachable or returns 429, 500, 502, 503 or 504, the next is tried, round-robin until
/// the timeout. A command goes to one member at a time with the same idempotency key, so it takes effect at most once.
/// </summary>
/// <remarks>Only reads are hedged, because one member's rejection of a command could arrive before another's success.</remarks>
internal sealed class ClusterClient : IDisposable
{
    /// <summary>After this long without data, the member may be hung, so an event stream reconnects to the next one.</summary>
    public static readonly TimeSpan StreamIdleTimeout = TimeSpan.FromSeconds(30);

    private const string NoConnection = "the connection attempt timed out";
    private const string NoResponse = "no response in time";
    private const string NoResponseYet = "no response yet";

    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(250);

    private readonly HttpClient _http;
    private readonly IReadOnlyList<ServerAddress> _servers;
    private readonly string? _token;
    private readonly TimeSpan _timeout;
    private readonly TimeProvider _clock;
    private readonly HashSet<ServerAddress> _reported = [];
    private int _current;

    public ClusterClient(
        HttpMessageHandler handler,
        IReadOnlyList<ServerAddress> servers,
        string? token,
        TimeSpan timeout,
        TimeProvider clock)
    {
        _http = new HttpClient(handler) { Timeout = Timeout.InfiniteTimeSpan };

        // Common web application firewalls reject a request without this header.
        _http.DefaultRequestHeaders.UserAgent.ParseAdd("Failover-CLI");
        _servers = servers;
        _token = token;
        _timeout = timeout;
        _clock = clock;
    }

    /// <summary>Called once for each member that was skipped in favor of another.</summary>
    public Action<ServerAddress, string> OnSkipped { get; init; } = (_, _) => { };

    /// <summary>The member that responded last, or will be tried next.</summary>
    public ServerAddress Current => _servers[_current];

    public int ServerCount => _servers.Count;

    /// <summary>All configured server addresses.</summary>
    public IReadOnlyList<ServerAddress> Servers => _servers;

    public void Dispose() => _http.Dispose();

    /// <summary>Switches to the next member.</summary>
    public void NextServer() => _current = (_current + 1) % _servers.Count;

    public async Task<T> GetAsync<T>(string route, CancellationToken cancellationToken)
        where T : class
    {
        var attempts = new Attempts();
        using var deadline = new CancellationTokenSource(_timeout, _clock);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, deadline.Token);
        while (true)
        {
            attempts.BeginRound();
            var race = new HedgedRead(
                [.. _servers.Skip(_current), .. _servers.Take(_current)],
                (server, token) => TryAsync(Request(HttpMethod.Get, server, route), server, deadline.Token, token, cancellationToken),
                _clock);
            if (await race.RunAsync(attempts, linked.Token) is { } attempt)
            {
                SwitchTo(attempts, attempt.Server);
                return ResponseReader.Read<T>(attempt.Response!);
            }

            if (!attempts.WasReached || deadline.IsCancellationRequested)
            {
                throw ResponseReader.Unreachable(attempts, key: null);
            }

            await Task.Delay(RetryDelay, _clock, linked.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            cancellationToken.ThrowIfCancellationRequested();
        }
    }

    /// <summary>Sends a GET to one member, without fallback. Throws <see cref="CliException"/> on failure.</summary>
    public Task<T> GetFromAsync<T>(ServerAddress server, string route, CancellationToken cancellationToken)
        where T : class => SendOnceAsync<T>(server, Request(HttpMethod.Get, server, route), cancellationToken);

    /// <summary>Sends a POST to one member, without fallback. Throws <see cref="CliException"/> on failure.</summary>
    public Task<T> PostToAsync<T>(ServerAddress server, string route, CancellationToken cancellationToken)
        where T : class
    {
        var request = Request(HttpMethod.Post, server, route);
        request.Content = new CommandContent("{}");
        return SendOnceAsync<T>(server, request, cancellationToken);
    }

    private async Task<T> SendOnceAsync<T>(ServerAddress server, HttpRequestMessage request, CancellationToken cancellationToken)
        where T : class
    {
        using var deadline = new CancellationTokenSource(_timeout, _clock);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, deadline.Token);
        var attempt = await TryAsync(request, server, deadline.Token, linked.Token, cancellationToken);
        return attempt.Response is { } response
            ? ResponseReader.Read<T>(response)
            : throw new CliException(ExitCode.Unreachable, attempt.Why);
    }

    public async Task<OperatorResult> ExecuteAsync(string route, CommandBody body, string key, CancellationToken cancellationToken)
    {
        var result = await ExecuteAsync<OperatorResult>(route, body, key, cancellationToken);
        return result.Done ? result : throw ResponseReader.ToError(result);
    }

    /// <summary>Sends a command and returns the body of the 200 response.</summary>
    public async Task<T> ExecuteAsync<T>(string route, CommandBody body, string key, CancellationToken cancellationToken)
        where T : class => (await ExecuteBatchAsync<T>(route, body, key, cancellationToken)).Body;

    /// <summary>Like <see cref="ExecuteAsync{T}"/>, for a caller that must interpret the failures within a 200 response.</summary>
    public async Task<BatchResponse<T>> ExecuteBatchAsync<T>(
        string route, CommandBody body, string key, CancellationToken cancellationToken)
        where T : class
    {
        var attempts = new Attempts { IsDryRun = body.DryRun };
        var json = JsonSerializer.Serialize(body, body.GetType(), ContractJson.Default);
        var response = await SendRoundRobinAsync(
            server =>
            {
                var request = Request(HttpMethod.Post, server, route);
                request.Headers.Add("Idempotency-Key", key);
                request.Content = new CommandContent(json);
                return request;
            },
            attempts,
            key,
            cancellationToken);
        if (attempts.MayHaveExecuted && !response.IsDone && !ResponseReader.IsResultOfCommand(response))
        {
            throw ResponseReader.Unconfirmed(attempts, key, $"{response.Server} rejected the retry: {ResponseReader.Describe(response)}");
        }

        return new BatchResponse<T>(ResponseReader.Read<T>(response, key), attempts.MayHaveExecuted);
    }

    /// <summary>Opens the event stream at the current member. The caller disposes the response and handles HTTP errors.</summary>
    public async Task<HttpResponseMessage> OpenEventsAsync(long after, string query, CancellationToken cancellationToken)
    {
        using var request = Request(HttpMethod.Get, Current, $"events{query}");
        request.Headers.Accept.Clear();
        request.Headers.Accept.Add(new MediaTypeWithQualityHeaderValue("text/event-stream"));
        request.Headers.Add("Last-Event-ID", Words.Number(after));

        // A long timeout must not keep the stream waiting for one unresponsive member.
        var share = _timeout / _servers.Count;
        using var deadline = new CancellationTokenSource(
            _servers.Count > 1 && share > StreamIdleTimeout ? StreamIdleTimeout : share, _clock);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, deadline.Token);
        try
        {
            return await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, linked.Token);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new TimeoutException(NoResponse);
        }
    }

    private async Task<ServerResponse> SendRoundRobinAsync(
        Func<ServerAddress, HttpRequestMessage> create,
        Attempts attempts,
        string key,
        CancellationToken cancellationToken)
    {
        var started = _clock.GetTimestamp();
        while (true)
        {
            attempts.BeginRound();
            var leftBefore = TimeSpan.Zero;
            for (var i = 0; i < _servers.Count; i++)
            {
                var left = _timeout - _clock.GetElapsedTime(started);
                leftBefore = i == 0 ? left : leftBefore;
                if (left <= TimeSpan.Zero)
                {
                    break;
                }

                // A member that hangs must not use up the time of the others.
                using var deadline = new CancellationTokenSource(left / (_servers.Count - i), _clock);
                using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, deadline.Token);
                var attempt = await TryAsync(create(Current), Current, deadline.Token, linked.Token, cancellationToken);
                if (attempt.Response is { } response)
                {
                    SwitchTo(attempts, attempt.Server);
                    return response;
                }

                attempts.Failed(attempt);
                NextServer();
            }

            // Unless the outcome is already unknown, start another round only if it has time to finish. A request that the timeout
            // cancelled would turn a certain rejection into an unknown outcome.
            var leftAfter = _timeout - _clock.GetElapsedTime(started);
            var needed = attempts.MayHaveExecuted ? RetryDelay : (leftBefore - leftAfter) + (2 * RetryDelay);
            if (!attempts.WasReached || leftAfter <= needed)
            {
                throw ResponseReader.Unreachable(attempts, key);
            }

            // A member is reachable but unavailable. A coordinator election usually completes within a second.
            await Task.Delay(RetryDelay, _clock, cancellationToken);
        }
    }

    /// <summary>Sends one request to one member.</summary>
    /// <param name="request">The request, which this method disposes.</param>
    /// <param name="server">The member.</param>
    /// <param name="deadline">Cancelled at the timeout.</param>
    /// <param name="linked">Cancelled at the timeout, or when the response is no longer needed.</param>
    /// <param name="cancellationToken">Cancelled by the user, in which case this method throws.</param>
    private async Task<Attempt> TryAsync(
        HttpRequestMessage request,
        ServerAddress server,
        CancellationToken deadline,
        CancellationToken linked,
        CancellationToken cancellationToken)
    {
        using var sent = request;
        try
        {
            using var message = await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, linked);
            var response = ServerResponse.Of(server, message, await ResponseBody.ReadAsync(message, server, deadline, linked));
            return response.IsRetryable
                ? new Attempt(server)
                {
                    Why = ResponseReader.Describe(response),
                    WasReached = true,
                    IsForeign = ResponseReader.IsForeign(response),
                    IsUnavailable = !ResponseReader.IsForeign(response),
                    MayHaveExecuted = !ResponseReader.HadNoEffect(response),
                }
                : new Attempt(server) { Response = response };
        }
        catch (OperationCanceledException) when (linked.IsCancellationRequested && !cancellationToken.IsCancellationRequested)
        {
            if (request.Content is CommandContent { WasSent: false })
            {
                return Attempt.NotReached(server, NoConnection) with { IsTimedOut = true };
            }

            return Attempt.Lost(server, deadline.IsCancellationRequested ? NoResponse : NoResponseYet) with { IsTimedOut = true };
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return Attempt.NotReached(server, NoConnection);
        }
        catch (Exception error) when (error is HttpRequestException or IOException)
        {
            return ConnectionFailure.ToAttempt(server, error);
        }
    }

    /// <summary>Makes the responding member the current one, and reports those that were skipped.</summary>
    private void SwitchTo(Attempts attempts, ServerAddress responder)
    {
        var skipped = new List<ServerAddress>();
        for (; Current != responder; NextServer())
        {
            skipped.Add(Current);
        }

        foreach (var server in attempts.Servers.Union(skipped).Where(server => server != responder && _reported.Add(server)))
        {
            OnSkipped(server, attempts.FindReason(server) ?? NoResponseYet);
        }
    }

    private HttpRequestMessage Request(HttpMethod method, ServerAddress server, string route)
    {
        var request = new HttpRequestMessage(method, server.At(route));
        request.Headers.Accept.Add(new MediaTypeWithQualityHeaderValue("application/json"));
        request.Headers.Accept.Add(new MediaTypeWithQualityHeaderValue("application/problem+json"));
        if (_token is not null)
        {
            request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", _token);
        }

        return request;
    }
}
