using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Failover.AspNetCore.Redirects;

namespace Failover.AspNetCore.Clients;

/// <summary>Sends each request to the current leader, and retries it only while it has certainly not been processed.</summary>
internal sealed class LeaderRoutingHandler(
    string name, Func<HttpRequestMessage, string>? partitionKey, LeaderRoutingOptions options, LeaderDirectory directory)
    : DelegatingHandler
{
    private static readonly TimeSpan MinRetryDelay = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan MaxRetryDelay = TimeSpan.FromMilliseconds(250);

    /// <summary>The base class would send the request without routing it.</summary>
    protected override HttpResponseMessage Send(HttpRequestMessage request, CancellationToken cancellationToken) =>
        Task.Run(() => SendAsync(request, cancellationToken), CancellationToken.None).GetAwaiter().GetResult();

    /// <inheritdoc/>
    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var key = partitionKey is null
            ? null
            : partitionKey(request) ?? throw new InvalidOperationException($"The partition key of a request to '{name}' is null.");

        request.Headers.Remove(LeaderRedirect.RoutedHeader);
        request.Headers.Add(LeaderRedirect.RoutedHeader, "1");

        // With this header, SocketsHttpHandler repeats a request when the server closes the connection, even after processing it.
        request.Headers.ExpectContinue = null;
        var original = request.RequestUri ?? throw new InvalidOperationException("The request has no URI.");
        var source = request.Content;

        // A tunnel, such as a WebSocket over HTTP/2, must have no content.
        var content = request.Method == HttpMethod.Connect ? null : await RoutedContent.CreateAsync(source).ConfigureAwait(false);
        request.Content = content ?? source;
        try
        {
            return await RouteAsync(request, content, original, key, cancellationToken).ConfigureAwait(false);
        }
        finally
        {
            // An outer handler may send the same request again.
            (request.RequestUri, request.Content) = (original, request.Content is null ? null : source);
            _ = content?.CloseAsync();
        }
    }

    /// <summary>Whether an attempt failed before the leader could process it.</summary>
    private static bool WasNotSent(Exception error, RoutedContent? content) => error switch
    {
        HttpRequestException
        {
            HttpRequestError: HttpRequestError.ConnectionError or HttpRequestError.NameResolutionError
                or HttpRequestError.SecureConnectionError,
        } => true,

        // A connection that was reset before its first use, which .NET 11 fails to wrap.
        SocketException { SocketErrorCode: SocketError.NotConnected } => true,

        // The request itself is invalid, for example because of a header.
        HttpRequestException { HttpRequestError: HttpRequestError.Unknown, InnerException: null } => false,
        _ => error is HttpRequestException or IOException or SocketException or OperationCanceledException && content is { WasSent: false },
    };

    /// <summary>gRPC reports a failure as Unavailable, which callers retry, only if an I/O or socket error caused it.</summary>
    private static Exception AsTransportError(Exception? cause) => cause?.GetBaseException() is IOException or SocketException
        ? cause
        : new IOException("No leader is available.", cause);

    private static async Task<bool> TryRewindAsync(RoutedContent? content) =>
        content is null || await content.TryRewindAsync().ConfigureAwait(false);

    private async Task<HttpResponseMessage> RouteAsync(
        HttpRequestMessage request, RoutedContent? content, Uri original, string? key, CancellationToken cancellationToken)
    {
        var started = directory.Time.GetTimestamp();
        var delay = MinRetryDelay;
        while (true)
        {
            var tracker = directory.Find(name, key);
            var view = tracker?.Refresh();
            string reason;
            Exception? failure = null;
            if (view?.Leader is { } leader)
            {
                // If the primary handler follows a redirect, it changes the URI, and the leader has already processed the request.
                var target = request.RequestUri = TargetOf(leader, original);
                using var deadline = new AttemptDeadline(
                    Remaining(), options.MaxWait, () => content is not { WasSent: false } && directory.Outage is null, directory.Time);
                try
                {
                    var response = await SendOnceAsync(request, view.Replaced.Token, deadline.Token, cancellationToken)
                        .ConfigureAwait(false);
                    if (response.StatusCode != HttpStatusCode.MisdirectedRequest
                        || request.RequestUri != target
                        || !await TryRewindAsync(content).ConfigureAwait(false))
                    {
                        return response;
                    }

                    response.Dispose();
                    reason = $"the leader, {leader.Member}, responded with 421 (not the leader) at {leader.Address}";
                }
                catch (Exception error)
                    when (!cancellationToken.IsCancellationRequested && request.RequestUri == target && WasNotSent(error, content))
                {
                    var cause = error is OperationCanceledException ? "no connection was established" : error.GetBaseException().Message;
                    (reason, failure) = ($"the leader, {leader.Member}, is unreachable at {leader.Address}: {cause}", error);
                    if (!await TryRewindAsync(content).ConfigureAwait(false))
                    {
                        throw NotDelivered(reason, AsTransportError(failure));
                    }
                }
                catch (OperationCanceledException error) when (!cancellationToken.IsCancellationRequested
                    && (view.Replaced.IsCancellationRequested || deadline.Token.IsCancellationRequested))
                {
                    // Not a cancellation for the caller: resilience handlers retry this exception type.
                    var what = view.Replaced.IsCancellationRequested
                        ? "was replaced before it responded"
                        : "did not respond within MaxWait, and this member cannot reach the voters to learn whether it was replaced";
                    throw new HttpRequestException(
                        $"The leader of '{name}', {leader.Member}, {what}. It may have processed the request.", AsTransportError(error));
                }
            }
            else
            {
                reason = directory.DescribeVacancy(name, view);
            }

            var remaining = Remaining();
            if (tracker?.HasStopped == true)
            {
                throw NotDelivered($"this member has stopped, and {reason}", AsTransportError(failure));
            }

            if (remaining <= TimeSpan.Zero)
            {
                var seconds = options.MaxWait.TotalSeconds.ToString(CultureInfo.InvariantCulture);
                var outage = view?.Leader is not null && directory.Outage is { } text ? $". The leader may have changed: {text}" : "";
                throw NotDelivered($"after {seconds} s (MaxWait), {reason.TrimEnd('.')}{outage}", AsTransportError(failure));
            }

            if (delay == MinRetryDelay)
            {
                directory.Logger.RequestWaits(name, reason);
            }

            await WaitAsync(view, delay < remaining ? delay : remaining, cancellationToken).ConfigureAwait(false);
            var doubled = delay * 2 < MaxRetryDelay ? delay * 2 : MaxRetryDelay;
            delay = view?.Superseded.Task.IsCompleted == true ? MinRetryDelay : doubled;
        }

        TimeSpan Remaining() => options.MaxWait - directory.Time.GetElapsedTime(started);
    }

    private async Task<HttpResponseMessage> SendOnceAsync(
        HttpRequestMessage request, CancellationToken replaced, CancellationToken deadline, CancellationToken cancellationToken)
    {
        using var attempt = CancellationTokenSource.CreateLinkedTokenSource(replaced, deadline, cancellationToken);
        var response = await base.SendAsync(request, attempt.Token).ConfigureAwait(false);

        // An upgraded connection, such as a WebSocket, needs its original stream for writing.
        if (response.StatusCode != HttpStatusCode.SwitchingProtocols && request.Method != HttpMethod.Connect)
        {
            await LeaderResponseStream.WrapAsync(response, replaced).ConfigureAwait(false);
        }

        return response;
    }

    private async Task WaitAsync(LeaderView? view, TimeSpan delay, CancellationToken cancellationToken)
    {
        var wait = view?.Superseded.Task.WaitAsync(delay, directory.Time, cancellationToken)
            ?? Task.Delay(delay, directory.Time, cancellationToken);
        await wait.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        cancellationToken.ThrowIfCancellationRequested();
    }

    private Uri TargetOf(LeaderInfo leader, Uri original)
    {
        var address = LeaderRedirect.AddressOf(leader) ?? throw NotDelivered(
            $"the leader, {leader.Member}, advertises no HTTP address. Set its AdvertisedAddress to a URL such as http://host:8080");
        return original.Scheme == Uri.UriSchemeHttps && address.Scheme != Uri.UriSchemeHttps
            ? throw NotDelivered($"it requires HTTPS, but the AdvertisedAddress of the leader, {leader.Member}, is {leader.Address}")
            : new Uri(address.GetLeftPart(UriPartial.Path).TrimEnd('/') + original.PathAndQuery);
    }

    private HttpRequestException NotDelivered(string reason, Exception? failure = null) =>
        new(HttpRequestError.ConnectionError, $"The request to '{name}' was not processed: {reason.TrimEnd('.')}.", failure);
}
