using System.Runtime.CompilerServices;
using Failover.AspNetCore;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Failover.Cli.Tests.Support;

/// <summary>The real management API in front of a fixed status.</summary>
internal sealed class ServedStatus : IAsyncDisposable
{
    private readonly WebApplication _app;
    private long _largestResponse;

    private ServedStatus(WebApplication app) => _app = app;

    public string Url => _app.Urls.Single();

    /// <summary>The size of the largest response in bytes, excluding event streams.</summary>
    public long LargestResponse => Interlocked.Read(ref _largestResponse);

    public static async Task<ServedStatus> StartAsync(ClusterStatus status)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        builder.Services.AddSingleton<IFailoverOperations>(new Operations(status));
        builder.Services.Configure<FailoverHttpOptions>(http => http.AllowAnonymousOnLoopback = true);
        var served = new ServedStatus(builder.Build());
        served._app.Use((context, next) =>
        {
            context.Response.OnStarting(() =>
            {
                Interlocked.Exchange(ref served._largestResponse, Math.Max(served.LargestResponse, context.Response.ContentLength ?? 0));
                return Task.CompletedTask;
            });
            return next(context);
        });
        served._app.MapFailover();
        await served._app.StartAsync(TestContext.Current.CancellationToken);
        return served;
    }

    public ValueTask DisposeAsync() => _app.DisposeAsync();

    private sealed class Operations(ClusterStatus status) : OperationsStub
    {
        public override ClusterStatus Status => status;

        public override async IAsyncEnumerable<ClusterStatus> WatchAsync(
            [EnumeratorCancellation] CancellationToken cancellationToken = default)
        {
            yield return status;
            yield return status with { Index = status.Index + 1, Elections = [.. status.Elections.Select(one => one with { Term = 99 })] };
            await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, cancellationToken);
        }
    }
}
