using Failover;
using Failover.Operations;
using Failover.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Samples.Tests.Guides;

/// <summary>Runs an example of the manual as two applications: the voter a, and the non-voting member b.</summary>
/// <param name="recipe">The example's statements. They must add the election <c>jobs</c>, and no other.</param>
/// <param name="prepare">Adds the application's other services before the example runs.</param>
internal sealed class RecipeCluster(Func<WebApplicationBuilder, WebApplication> recipe, Action<IServiceCollection>? prepare = null)
    : IAsyncDisposable
{
    private readonly TempDirectory _data = new();
    private readonly ReservedPort _port = new();
    private readonly Stack<RecipeMember> _members = [];

    /// <summary>Checks the leader and the standby in each of three terms, which a, b and then a again lead.</summary>
    public async Task RunTermsAsync(Func<RecipeMember, RecipeMember, int, Task> checkAsync)
    {
        var token = TestContext.Current.CancellationToken;
        var leader = await StartVoterAsync();
        await leader.Election.WaitForLeadershipAsync(token).SoonAsync();
        var standby = await StartAsync("b", $"--Failover:Join=127.0.0.1:{_port.Number}");
        var operations = leader.Get<IFailoverOperations>();
        await Eventually.TrueAsync("b is not eligible", async () =>
            (await operations.ExplainAsync("jobs", token))?.Candidates.Count(candidate => candidate.Rank is not null) == 2);

        for (var term = 1; term <= 3; term++)
        {
            if (term > 1)
            {
                await leader.Election.HandOverAsync(standby.Name, token).SoonAsync();
                (leader, standby) = (standby, leader);
            }

            Assert.Equal(term, (await leader.Election.WaitForLeadershipAsync(token).SoonAsync()).Term);
            await checkAsync(leader, standby, term);
        }

        Assert.Empty(_members.SelectMany(member => member.Log.Collector.GetSnapshot())
            .Where(record => record.Level >= LogLevel.Error)
            .Select(record => $"{record.Message} {record.Exception}"));
    }

    public Task<RecipeMember> StartVoterAsync() =>
        StartAsync("a", $"--Failover:Members:a=127.0.0.1:{_port.Number}", $"--Failover:DataDirectory={_data.FullName}");

    /// <summary>Stops the voter last, because b needs it to end its session.</summary>
    public async ValueTask DisposeAsync()
    {
        foreach (var member in _members)
        {
            if (member.Application.Lifetime.ApplicationStarted.IsCancellationRequested)
            {
                await member.Application.StopAsync(CancellationToken.None);
            }

            await member.Application.DisposeAsync();
            member.Log.Dispose();
        }

        _port.Dispose();
        _data.Dispose();
    }

    private async Task<RecipeMember> StartAsync(string name, params string[] settings)
    {
        // The empty builder ignores the settings file of a sample, which is in the tests' directory.
        var builder = WebApplication.CreateEmptyBuilder(
            new WebApplicationOptions { Args = [$"--Failover:Member={name}", "--Failover:WarmUp=false", .. settings] });
        var log = new LogRecorder();
        builder.WebHost.UseTestServer();
        builder.Logging.AddProvider(log);
        builder.Services.PostConfigure<FailoverOptions>(TolerantTimings.Apply);
        prepare?.Invoke(builder.Services);
        var member = new RecipeMember(name, recipe(builder), log);
        _members.Push(member);
        await member.Application.StartAsync(TestContext.Current.CancellationToken);
        return member;
    }
}
