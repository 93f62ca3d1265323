using System.Net.Http.Headers;
using System.Text.Json;

namespace Failover.Cli.Http;

/// <summary>
/// Sends requests to any available member. If one is unreachable or returns 429, 500, 502, 503 or 504, the next is tried, round-robin until
/// the timeout. A command goes to one member at a time with the same idempotency key, so it takes effect at most once.
/// </summary>
internal sealed class ClusterClient : IDisposable
{
    /// <summary>After this long without data, the member may be hung, so an event stream reconnects to the next one.</summary>
    public static readonly TimeSpan StreamIdleTimeout = TimeSpan.FromSeconds(30);

    private const string NoConnection = "the connection attempt timed out";
    private const string NoResponse = "no response in time";
    private const string NoResponseYet = "no response yet";

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(250);

    private readonly HttpClient _http;
    private readonly IReadOnlyList<ServerAddress> _servers;
    private readonly string? _token;
    private readonly TimeSpan _timeout;
    private readonly TimeProvider _clock;
    private readonly HashSet<ServerAddress> _passedOver = [];
    private int _current;

    public ClusterClient(
        HttpMessageHandler handler,
        IReadOnlyList<ServerAddress> servers,
        string? token,
        TimeSpan timeout,
        TimeProvider clock)
    {
        _http = new HttpClient(handler) { Timeout = Timeout.InfiniteTimeSpan, MaxResponseContentBufferSize = 64 * 1024 * 1024 };
        _servers = servers;
        _token = token;
        _timeout = timeout;
        _clock = clock;
    }

    /// <summary>Called once for each member that was skipped in favor of another.</summary>
    public Action<ServerAddress, string> OnPassedOver { get; init; } = (_, _) => { };

    /// <summary>The member that responded last, or will be tried next.</summary>
    public ServerAddress Current => _servers[_current];

    public int ServerCount => _servers.Count;

    /// <summary>All configured server addresses.</summary>
    public IReadOnlyList<ServerAddress> Servers => _servers;

    public void Dispose() => _http.Dispose();

    /// <summary>Switches to the next member.</summary>
    public void MoveOn() => _current = (_current + 1) % _servers.Count;

    public async Task<T> GetAsync<T>(string route, CancellationToken cancellationToken)
        where T : class
    {
        var attempts = new Attempts();
        using var patience = new CancellationTokenSource(_timeout, _clock);
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, patience.Token);
        while (true)
        {
            attempts.BeginRound();
            var race = new ReadRace(
                [.. _servers.Skip(_current), .. _servers.Take(_current)],
                (server, token) => TryAsync(Request(HttpMethod.Get, server, route), server, patience.Token, token, cancellationToken),
                _clock);
            if (await race.RunAsync(attempts, ending.Token) is { } attempt)
            {
                Take(attempts, attempt.Server);
                return ResponseReader.Read<T>(attempt.Response!);
            }

            if (!attempts.Heard || patience.IsCancellationRequested)
            {
                throw ResponseReader.Unreachable(attempts, key: null);
            }

            await Task.Delay(Pause, _clock, ending.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            cancellationToken.ThrowIfCancellationRequested();
        }
    }

    /// <summary>Sends a GET to one member, without fallback. Throws <see cref="CliException"/> on failure.</summary>
    public Task<T> GetFromAsync<T>(ServerAddress server, string route, CancellationToken cancellationToken)
        where T : class => AskAsync<T>(server, Request(HttpMethod.Get, server, route), cancellationToken);

    /// <summary>Sends a POST to one member, without fallback. Throws <see cref="CliException"/> on failure.</summary>
    public Task<T> PostToAsync<T>(ServerAddress server, string route, CancellationToken cancellationToken)
        where T : class
    {
        var request = Request(HttpMethod.Post, server, route);
        request.Content = new CommandContent("{}");
        return AskAsync<T>(server, request, cancellationToken);
    }

    private async Task<T> AskAsync<T>(ServerAddress server, HttpRequestMessage request, CancellationToken cancellationToken)
        where T : class
    {
        using var patience = new CancellationTokenSource(_timeout, _clock);
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, patience.Token);
        var attempt = await TryAsync(request, server, patience.Token, ending.Token, cancellationToken);
        return attempt.Response is { } answer ? ResponseReader.Read<T>(answer) : throw new CliException(ExitCode.Unreachable, attempt.Why);
    }

    public async Task<OperatorResult> ActAsync(string route, CommandBody body, string key, CancellationToken cancellationToken)
    {
        var result = await ActAsync<OperatorResult>(route, body, key, cancellationToken);
        return result.Done ? result : throw ResponseReader.Refusal(result);
    }

    /// <summary>Sends a command and returns the body of the 200 response.</summary>
    public async Task<T> ActAsync<T>(string route, CommandBody body, string key, CancellationToken cancellationToken)
        where T : class
    {
        var json = JsonSerializer.Serialize(body, body.GetType(), ContractJson.Default);
        var answer = await AskInTurnAsync(
            server =>
            {
                var request = Request(HttpMethod.Post, server, route);
                request.Headers.Add("Idempotency-Key", key);
                request.Content = new CommandContent(json);
                return request;
            },
            key,
            cancellationToken);
        return ResponseReader.Read<T>(answer, key);
    }

    /// <summary>Opens the event stream at the current member. The caller disposes the response and handles HTTP errors.</summary>
    public async Task<HttpResponseMessage> OpenEventsAsync(long after, CancellationToken cancellationToken)
    {
        using var request = Request(HttpMethod.Get, Current, "events");
        request.Headers.Accept.Clear();
        request.Headers.Accept.Add(new MediaTypeWithQualityHeaderValue("text/event-stream"));
        request.Headers.Add("Last-Event-ID", Words.Number(after));

        // A long timeout must not keep the stream waiting for one unresponsive member.
        var share = _timeout / _servers.Count;
        using var patience = new CancellationTokenSource(
            _servers.Count > 1 && share > StreamIdleTimeout ? StreamIdleTimeout : share, _clock);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, patience.Token);
        try
        {
            return await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, either.Token);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new TimeoutException(NoResponse);
        }
    }

    private async Task<ServerResponse> AskInTurnAsync(
        Func<ServerAddress, HttpRequestMessage> create,
        string key,
        CancellationToken cancellationToken)
    {
        var attempts = new Attempts();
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
                using var patience = new CancellationTokenSource(left / (_servers.Count - i), _clock);
                using var ending = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, patience.Token);
                var attempt = await TryAsync(create(Current), Current, patience.Token, ending.Token, cancellationToken);
                if (attempt.Response is { } answer)
                {
                    Take(attempts, attempt.Server);
                    return answer;
                }

                attempts.Failed(attempt);
                MoveOn();
            }

            // A round that the timeout would cancel turns a certain rejection into an unknown outcome.
            var leftAfter = _timeout - _clock.GetElapsedTime(started);
            var needed = attempts.MayHaveActed ? Pause : (leftBefore - leftAfter) + (2 * Pause);
            if (!attempts.Heard || leftAfter <= needed)
            {
                throw ResponseReader.Unreachable(attempts, key);
            }

            // A member is reachable but unavailable. A coordinator election usually completes within a second.
            await Task.Delay(Pause, _clock, cancellationToken);
        }
    }

    /// <summary>Sends one request to one member.</summary>
    /// <param name="request">The request, which this method disposes.</param>
    /// <param name="server">The member.</param>
    /// <param name="patience">Cancelled at the timeout.</param>
    /// <param name="ending">Cancelled at the timeout, or when the response is no longer needed.</param>
    /// <param name="cancellationToken">Cancelled by the user, in which case this method throws.</param>
    private async Task<Attempt> TryAsync(
        HttpRequestMessage request,
        ServerAddress server,
        CancellationToken patience,
        CancellationToken ending,
        CancellationToken cancellationToken)
    {
        using var sent = request;
        try
        {
            using var response = await _http.SendAsync(request, HttpCompletionOption.ResponseContentRead, ending);
            var answer = ServerResponse.Of(server, response, await response.Content.ReadAsByteArrayAsync(ending));

            // Only 503 and 429 guarantee that the request had no effect.
            return answer.IsUndecided
                ? new Attempt(server)
                {
                    Why = ResponseReader.Describe(answer),
                    WasHeard = true,
                    IsStranger = ResponseReader.IsStrangers(answer),
                    IsUnavailable = !ResponseReader.IsStrangers(answer),
                    MayHaveActed = !answer.IsWithoutEffect,
                }
                : new Attempt(server) { Response = answer };
        }
        catch (OperationCanceledException) when (ending.IsCancellationRequested && !cancellationToken.IsCancellationRequested)
        {
            var attempt = request.Content is CommandContent { WasSent: false }
                ? Attempt.NotReached(server, NoConnection)
                : Attempt.Lost(server, patience.IsCancellationRequested ? NoResponse : NoResponseYet);
            return attempt with { IsCutShort = true };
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
    private void Take(Attempts attempts, ServerAddress answered)
    {
        var silent = new List<ServerAddress>();
        for (; Current != answered; MoveOn())
        {
            silent.Add(Current);
        }

        foreach (var server in attempts.Servers.Union(silent).Where(server => server != answered && _passedOver.Add(server)))
        {
            OnPassedOver(server, attempts.WhyNot(server) ?? NoResponseYet);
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
