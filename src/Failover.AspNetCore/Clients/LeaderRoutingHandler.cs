using System.Globalization;
using System.Net;
using System.Net.Http.Json;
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

        // SocketsHttpHandler repeats a request without content if the server closes the connection, even after processing it.
        if (request.Method != HttpMethod.Get && request.Method != HttpMethod.Head && request.Method != HttpMethod.Connect)
        {
            request.Content ??= new ByteArrayContent([]);
        }

        request.Headers.Remove(LeaderRedirect.RoutedHeader);
        request.Headers.Add(LeaderRedirect.RoutedHeader, "1");
        var original = request.RequestUri ?? throw new InvalidOperationException("The request has no URI.");
        try
        {
            return await RouteAsync(request, original, key, cancellationToken).ConfigureAwait(false);
        }
        finally
        {
            // An outer handler may send the same request again.
            request.RequestUri = original;
        }
    }

    /// <summary>A bare socket error is a connection that was reset before its first use, which .NET 10 fails to wrap.</summary>
    private static bool IsConnectFailure(Exception error) => error
        is HttpRequestException { HttpRequestError: HttpRequestError.ConnectionError or HttpRequestError.NameResolutionError }
        or SocketException { SocketErrorCode: SocketError.NotConnected };

    private static bool CanResend(HttpContent? content) => content switch
    {
        null or ByteArrayContent or ReadOnlyMemoryContent or JsonContent => true,
        MultipartContent parts => parts.All(CanResend),
        StreamContent stream => stream.ReadAsStream().CanSeek,
        _ => false,
    };

    private async Task<HttpResponseMessage> RouteAsync(
        HttpRequestMessage request, Uri original, string? key, CancellationToken cancellationToken)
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
                try
                {
                    var response = await SendOnceAsync(request, leader, view.Replaced.Token, cancellationToken).ConfigureAwait(false);
                    if (response.StatusCode != HttpStatusCode.MisdirectedRequest
                        || request.RequestUri != target
                        || !CanResend(request.Content))
                    {
                        return response;
                    }

                    response.Dispose();
                    reason = $"the leader, {leader.Member}, responded with 421 (not the leader) at {leader.Address}";
                }
                catch (Exception error) when (IsConnectFailure(error) && request.RequestUri == target)
                {
                    (reason, failure) = ($"the leader, {leader.Member}, is unreachable at {leader.Address}: {error.Message}", error);
                }
            }
            else
            {
                reason = directory.DescribeVacancy(name, view);
            }

            var remaining = options.MaxWait - directory.Time.GetElapsedTime(started);
            if (tracker?.HasStopped == true)
            {
                throw NotDelivered($"this member has stopped, and {reason}", failure);
            }

            if (remaining <= TimeSpan.Zero)
            {
                var seconds = options.MaxWait.TotalSeconds.ToString(CultureInfo.InvariantCulture);
                throw NotDelivered($"after {seconds} s (MaxWait), {reason}", failure);
            }

            if (delay == MinRetryDelay)
            {
                directory.Logger.RequestWaits(name, reason);
            }

            await WaitAsync(view, delay < remaining ? delay : remaining, cancellationToken).ConfigureAwait(false);
            delay = view?.Superseded.Task.IsCompleted == true ? MinRetryDelay : delay * 2 < MaxRetryDelay ? delay * 2 : MaxRetryDelay;
        }
    }

    private async Task<HttpResponseMessage> SendOnceAsync(
        HttpRequestMessage request, LeaderInfo leader, CancellationToken replaced, CancellationToken cancellationToken)
    {
        using var attempt = CancellationTokenSource.CreateLinkedTokenSource(replaced, cancellationToken);
        try
        {
            var response = await base.SendAsync(request, attempt.Token).ConfigureAwait(false);

            // An upgraded connection, such as a WebSocket, needs its original stream for writing.
            if (response.StatusCode != HttpStatusCode.SwitchingProtocols && request.Method != HttpMethod.Connect)
            {
                await LeaderResponseStream.WrapAsync(response, replaced).ConfigureAwait(false);
            }

            return response;
        }
        catch (OperationCanceledException error) when (replaced.IsCancellationRequested && !cancellationToken.IsCancellationRequested)
        {
            // Not a cancellation for the caller: resilience handlers retry this exception type.
            throw new HttpRequestException(
                $"The leader of '{name}', {leader.Member}, was replaced before it responded. It may have processed the request.", error);
        }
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
