using Failover.Operations;
using Failover.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.BrowserTests.Support;

/// <summary>An in-process cluster with the only voter n1, which leads every election at first, and its dashboard in a browser.</summary>
internal sealed class SmallCluster(Action<IFailoverBuilder> configure) : IAsyncDisposable
{
    private WebApplication? _app;

    public TestCluster Members { get; } = new(1, configure, TolerantTimings.Apply);

    public WatchedPage View { get; private set; } = null!;

    public IFailoverOperations Operations => Members["n1"].Host.Services.GetRequiredService<IFailoverOperations>();

    public static OperatorNote By(string actor, string reason = "maintenance") => new(actor, reason, Guid.NewGuid().ToString("N"));

    /// <summary>Starts n1, and then the standbys as non-voting members.</summary>
    public async Task StartAsync(string[] elections, params string[] standbys)
    {
        await Members.StartAsync();
        await Task.WhenAll(elections.Select(election => Members.WaitForLeaderAsync(election)));
        await Task.WhenAll(standbys.Select(Members.JoinAsync));
        await Task.WhenAll(elections.Select(Members.WaitForCandidatesAsync));
    }

    public async Task<OperatorPage> OpenAsync(Chromium chromium)
    {
        _app = Fleet.Serve(Members["n1"]);
        await _app.StartAsync(TestContext.Current.CancellationToken);
        View = await chromium.OpenAsync();
        await View.GoAsync(_app.Urls.Single());
        return new OperatorPage(View);
    }

    public async Task ExecuteAsync(OperatorCommand command)
    {
        var result = await Operations.ExecuteAsync(command, TestContext.Current.CancellationToken);
        Assert.True(result.Done, result.Message);
    }

    public async ValueTask DisposeAsync()
    {
        await (View?.DisposeAsync() ?? ValueTask.CompletedTask);
        await (_app?.DisposeAsync() ?? ValueTask.CompletedTask);
        await Members.DisposeAsync();
    }
}
