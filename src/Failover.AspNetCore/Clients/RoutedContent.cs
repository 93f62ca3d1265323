using System.Net;

namespace Failover.AspNetCore.Clients;

/// <summary>Stands in for the content of a routed request. It reports whether an attempt reached a connection, and can be resent.</summary>
/// <remarks>
/// A request without a body gets an empty one. Otherwise nothing would show whether it was sent, and <see cref="SocketsHttpHandler"/>
/// would repeat it when the server closes the connection, even after processing it.
/// </remarks>
internal sealed class RoutedContent : HttpContent
{
    private readonly HttpContent _source;
    private readonly RecordedBody? _recorded;
    private volatile Copy? _copy;
    private volatile bool _wasSent;

    private RoutedContent(HttpContent source, bool isRepeatable)
    {
        _source = source;
        _recorded = isRepeatable ? null : new RecordedBody(source);
        foreach (var (header, values) in source.Headers.NonValidated)
        {
            Headers.TryAddWithoutValidation(header, values);
        }
    }

    /// <summary>Whether any part of the current attempt, including its headers, may have left this process.</summary>
    public bool WasSent => _wasSent;

    private bool CanResend => _recorded?.CanResend != false;

    public static async Task<RoutedContent> CreateAsync(HttpContent? source)
    {
        source ??= new ByteArrayContent([]);
        return new RoutedContent(source, await IsRepeatableAsync(source).ConfigureAwait(false));
    }

    /// <summary>Ends the current attempt. Returns false if another one could not send the same bytes.</summary>
    public async Task<bool> TryRewindAsync()
    {
        if (CanResend && _copy is { } copy)
        {
            await copy.StopAsync().ConfigureAwait(false);
        }

        _wasSent = false;
        return CanResend;
    }

    /// <summary>Releases the body once it has been sent, which with HTTP/2 can be long after the response has arrived.</summary>
    public async Task CloseAsync()
    {
        if (_recorded is not null)
        {
            _recorded.StopRecording();
            await (_copy?.Done ?? Task.CompletedTask).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await _recorded.CloseAsync().ConfigureAwait(false);
        }
    }

    protected override Task SerializeToStreamAsync(Stream stream, TransportContext? context) =>
        SerializeToStreamAsync(stream, context, CancellationToken.None);

    protected override Task SerializeToStreamAsync(Stream stream, TransportContext? context, CancellationToken cancellationToken)
    {
        _wasSent = true;
        var (previous, stop) = (_copy, new CancellationTokenSource());
        return (_copy = new Copy(CopyAsync(), stop)).Done;

        async Task CopyAsync()
        {
            // The primary handler also repeats a request, for example after a redirect or an authentication challenge.
            await (previous?.StopAsync() ?? Task.CompletedTask).ConfigureAwait(false);
            using var either = CancellationTokenSource.CreateLinkedTokenSource(stop.Token, cancellationToken);
            await (_recorded?.CopyToAsync(stream, either.Token) ?? _source.CopyToAsync(stream, context, either.Token))
                .ConfigureAwait(false);
        }
    }

    protected override bool TryComputeLength(out long length)
    {
        length = _source.Headers.ContentLength ?? -1;
        return length >= 0;
    }

    private static async ValueTask<bool> IsRepeatableAsync(HttpContent content)
    {
        if (content is MultipartContent parts)
        {
            foreach (var part in parts)
            {
                if (!await IsRepeatableAsync(part).ConfigureAwait(false))
                {
                    return false;
                }
            }
        }

        return content is ByteArrayContent or ReadOnlyMemoryContent or MultipartContent
            || (content is StreamContent && (await content.ReadAsStreamAsync().ConfigureAwait(false)).CanSeek);
    }

    private sealed record Copy(Task Done, CancellationTokenSource Stop)
    {
        public async Task StopAsync()
        {
            await Stop.CancelAsync().ConfigureAwait(false);
            await Done.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
