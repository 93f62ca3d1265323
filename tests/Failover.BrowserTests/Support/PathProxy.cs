using System.Collections.Concurrent;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Failover.BrowserTests.Support;

/// <summary>A reverse proxy that publishes one URL below a path, and forwards the Host header. It has an empty page at other paths.</summary>
internal sealed class PathProxy : IAsyncDisposable
{
    private readonly HttpClient _http = new(new SocketsHttpHandler { AllowAutoRedirect = false, UseCookies = false, UseProxy = false });
    private readonly WebApplication _app;
    private readonly string _published;
    private readonly string _target;

    private PathProxy(string published, string target)
    {
        (_published, _target) = (published, target);
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        _app = builder.Build();
        _app.Run(ForwardAsync);
    }

    public string Address => _app.Urls.Single();

    /// <summary>The requested paths that the proxy does not publish, except that of the browser's default icon.</summary>
    public ConcurrentQueue<string> Unpublished { get; } = new();

    /// <summary>Both arguments end with a slash.</summary>
    public static async Task<PathProxy> StartAsync(string published, string target)
    {
        var proxy = new PathProxy(published, target);
        await proxy._app.StartAsync(TestContext.Current.CancellationToken);
        return proxy;
    }

    public async ValueTask DisposeAsync()
    {
        await _app.DisposeAsync();
        _http.Dispose();
    }

    private async Task ForwardAsync(HttpContext context)
    {
        var path = context.Request.Path.Value!;
        if (!path.StartsWith(_published, StringComparison.Ordinal))
        {
            if (path != "/favicon.ico")
            {
                Unpublished.Enqueue(path);
            }

            await Results.Content("<!doctype html><title>Another site</title>", "text/html").ExecuteAsync(context);
            return;
        }

        using var request = new HttpRequestMessage(
            new HttpMethod(context.Request.Method), $"{_target}{path[_published.Length..]}{context.Request.QueryString}");
        request.Content = HttpMethods.IsPost(context.Request.Method) ? new StreamContent(context.Request.Body) : null;
        foreach (var (name, values) in context.Request.Headers)
        {
            if (!request.Headers.TryAddWithoutValidation(name, values.AsEnumerable()))
            {
                request.Content?.Headers.TryAddWithoutValidation(name, values.AsEnumerable());
            }
        }

        using var response = await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, context.RequestAborted);
        context.Response.StatusCode = (int)response.StatusCode;
        foreach (var (name, values) in response.Headers.Concat(response.Content.Headers).Where(header => header.Key != "Transfer-Encoding"))
        {
            context.Response.Headers[name] = values.ToArray();
        }

        await response.Content.CopyToAsync(context.Response.Body, context.RequestAborted);
    }
}
