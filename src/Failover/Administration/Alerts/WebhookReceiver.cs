using System.Net;
using System.Net.Http.Headers;
using System.Security.Authentication;
using System.Text;
using Failover.Shared;

namespace Failover.Administration;

/// <summary>Posts alerts to a URL as JSON.</summary>
internal sealed class WebhookReceiver : IAlertReceiver, IDisposable
{
    /// <summary>Exceeds what is quoted, because a secret that is cut off would not be recognized.</summary>
    private const int MaxResponseBytes = 4_096;

    /// <summary>A shorter path segment or query value is usually a word, such as "webhooks", that an explanation may also use.</summary>
    private const int MinTokenLength = 12;

    private static readonly HttpRequestOptionsKey<bool> OnlyConnects = new("Failover.OnlyConnects");

    private readonly Uri _address;
    private readonly Uri? _proxy;
    private readonly HttpClient _client;

    public WebhookReceiver(Uri address)
    {
        _address = address;

        // A proxy cannot reach this machine's loopback interface.
        _proxy = address.IsLoopback || HttpClient.DefaultProxy.IsBypassed(address) ? null : HttpClient.DefaultProxy.GetProxy(address);
        _client = new HttpClient(new SocketsHttpHandler
        {
            // Without a propagator, the handler creates no span. A span would export the URL, whose path is often the credential.
            ActivityHeadersPropagator = null,
            AllowAutoRedirect = false,
            UseProxy = _proxy is not null,
            ConnectCallback = HttpConnector.Default.ConnectAsync,
            SslOptions = { CertificateChainPolicy = SystemAuthorities.WithoutDownloads },
            PlaintextStreamFilter = (context, _) => context.InitialRequestMessage.Options.TryGetValue(OnlyConnects, out bool _)
                ? throw new ConnectedException()
                : ValueTask.FromResult(context.PlaintextStream),
        });

        // Common web application firewalls reject a request without this header.
        _client.DefaultRequestHeaders.UserAgent.ParseAdd("Failover");
    }

    /// <summary>Omits the URL path, which often contains a secret.</summary>
    public string Name => $"The webhook at {_address.Authority}";

    public string Kind => "webhook";

    /// <summary>Connects and validates the certificate, then disconnects without sending a request.</summary>
    public async Task<AlertProblem?> CheckAsync(CancellationToken cancellationToken)
    {
        using var request = new HttpRequestMessage(HttpMethod.Head, _address);
        request.Options.Set(OnlyConnects, true);
        try
        {
            using var response = await _client.SendAsync(request, cancellationToken).ConfigureAwait(false);
            return null;
        }
        catch (HttpRequestException error)
        {
            return error.InnerException is ConnectedException ? null : new AlertProblem(Describe(error));
        }
    }

    public async Task<AlertProblem?> SendAsync(Alert alert, CancellationToken cancellationToken)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, _address);
        request.Content = new ByteArrayContent(WebhookBody.Create(_address, alert));
        request.Content.Headers.ContentType = new MediaTypeHeaderValue("application/json");
        if (_address.UserInfo is { Length: > 0 } credentials)
        {
            var basic = Convert.ToBase64String(Encoding.UTF8.GetBytes(Uri.UnescapeDataString(credentials)));
            request.Headers.Authorization = new AuthenticationHeaderValue("Basic", basic);
        }

        try
        {
            using var response = await _client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, cancellationToken)
                .ConfigureAwait(false);
            return response.IsSuccessStatusCode ? null : await DescribeAsync(response, cancellationToken).ConfigureAwait(false);
        }
        catch (HttpRequestException error)
        {
            return new AlertProblem(Describe(error));
        }
    }

    public void Dispose() => _client.Dispose();

    private async Task<AlertProblem> DescribeAsync(HttpResponseMessage response, CancellationToken cancellationToken)
    {
        var status = response.StatusCode;
        var advice = status switch
        {
            HttpStatusCode.Unauthorized or HttpStatusCode.ProxyAuthenticationRequired =>
                ". It requires a user name and password: use https://NAME:PASSWORD@… in Alerts:Webhook",
            >= HttpStatusCode.MultipleChoices and < HttpStatusCode.BadRequest =>
                $" and redirects to another URL{DescribeLocation(response)}. " +
                "Redirects are not followed: set Alerts:Webhook to that URL",
            _ => "",
        };
        return new AlertProblem(
            $"it returned HTTP {(int)status}{await ReadAsync(response, cancellationToken).ConfigureAwait(false)}{advice}",
            status is >= HttpStatusCode.InternalServerError or HttpStatusCode.RequestTimeout or HttpStatusCode.TooManyRequests,
            response.Headers.RetryAfter switch
            {
                { Delta: { } delay } => delay,
                { Date: { } date } => date - (response.Headers.Date ?? date),
                _ => null,
            });
    }

    private static string DescribeLocation(HttpResponseMessage response) =>
        response.Headers.Location is { IsAbsoluteUri: true } other ? $" at {other.Authority}" : "";

    private async Task<string> ReadAsync(HttpResponseMessage response, CancellationToken cancellationToken)
    {
        if (response.Content.Headers.ContentType?.MediaType == "text/html")
        {
            return "";
        }

        // The response body usually explains the rejection.
        var start = new byte[MaxResponseBytes];
        try
        {
            var stream = await response.Content.ReadAsStreamAsync(cancellationToken).ConfigureAwait(false);
            await using var streamDisposal = stream.ConfigureAwait(false);
            var count = await stream.ReadAtLeastAsync(start, start.Length, throwOnEndOfStream: false, cancellationToken)
                .ConfigureAwait(false);
            var text = AlertProblem.Quote(HideAddress(Encoding.UTF8.GetString(start, 0, count)));
            return text.Length == 0 ? "" : $" ({text})";
        }
        catch (Exception error) when (error is IOException or HttpRequestException or OperationCanceledException)
        {
            // The status still counts if the body breaks off or stalls.
            return "";
        }
    }

    /// <summary>Masks the URL's path and query, which many servers repeat in an error response, and the tokens in them.</summary>
    private string HideAddress(string text)
    {
        var tokens = _address.PathAndQuery.Split('/', '?', '&', '=').Where(part => part.Length >= MinTokenLength);
        string[] secrets = [_address.AbsolutePath, _address.Query, .. tokens];
        foreach (var secret in secrets.Where(secret => secret.Length > 1))
        {
            text = text.Replace(secret, "(hidden)", StringComparison.Ordinal)
                .Replace(Uri.UnescapeDataString(secret), "(hidden)", StringComparison.Ordinal);
        }

        return text;
    }

    private string Describe(HttpRequestException error)
    {
        var cause = error.GetBaseException();
        var where = _proxy is null ? "" : $"via proxy {_proxy.Authority} (from the environment or system settings): ";
        return where + error.HttpRequestError switch
        {
            HttpRequestError.NameResolutionError => $"its host name could not be resolved ({cause.Message})",
            HttpRequestError.SecureConnectionError when cause is AuthenticationException =>
                $"its certificate was rejected ({cause.Message.TrimEnd('.')}). If a private CA issued it, add that CA to " +
                "this machine's trust store",
            HttpRequestError.SecureConnectionError => $"the TLS handshake failed ({cause.Message}). Check whether the URL needs http://",
            _ => cause.Message,
        };
    }

    /// <summary>Aborts a check after the connection is established and before the request is sent.</summary>
    private sealed class ConnectedException : Exception;
}
