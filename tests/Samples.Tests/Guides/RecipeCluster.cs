using Failover;
using Failover.Operations;
using Failover.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Samples.Tests.Guides;

/// <summary>Runs an example of the manual as two applications: the voter a, and the non-voting member b.</summary>
/// <param name="recipe">The example's statements. They must add one election.</param>
/// <param name="prepare">Adds the application's other services before the example runs.</param>
internal sealed class RecipeCluster(Func<WebApplicationBuilder, WebApplication> recipe, Action<IServiceCollection>? prepare = null)
    : IAsyncDisposable
{
    private readonly TempDirectory _data = new();
    private readonly ReservedPort _port = new();
    private readonly Stack<RecipeMember> _members = [];
    private readonly SuspendableClock _clockOfB = new();

    public RecipeMember Leader { get; private set; } = null!;

    public RecipeMember Standby { get; private set; } = null!;

    public IEnumerable<string> Errors => _members.SelectMany(member => member.Log.Collector.GetSnapshot())
        .Where(record => record.Level >= LogLevel.Error)
        .Select(record => $"{record.Message} {record.Exception}");

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    /// <summary>Checks the leader and the standby in each of three terms, which a, b and then a again lead.</summary>
    public async Task RunTermsAsync(Func<RecipeMember, RecipeMember, int, Task> checkAsync)
    {
        await StartAsync();
        for (var term = 1; term <= 3; term++)
        {
            if (term > 1)
            {
                await HandOverAsync();
            }

            Assert.Equal(term, Leader.Election.Leadership?.Term);
            await checkAsync(Leader, Standby, term);
        }

        Assert.Empty(Errors);
    }

    /// <summary>Starts a as the leader, and b as its standby.</summary>
    public async Task StartAsync()
    {
        Leader = await StartVoterAsync();
        await Leader.Election.WaitForLeadershipAsync(Token).SoonAsync();
        Standby = await StartAsync("b", _clockOfB, $"--Failover:Join=127.0.0.1:{_port.Number}");
        await WaitForBothCandidatesAsync();
    }

    public async Task HandOverAsync()
    {
        await Leader.Election.HandOverAsync(Standby.Name, Token).SoonAsync();
        await Standby.Election.WaitForLeadershipAsync(Token).SoonAsync();
        (Leader, Standby) = (Standby, Leader);
    }

    /// <summary>Lets the lease of b expire while it leads. Either member may lead the next term.</summary>
    public async Task ExpireLeaseAsync()
    {
        Assert.Equal("b", Leader.Name);
        var leadership = Leader.Election.Leadership!;
        _clockOfB.Suspend(Leader.Get<IOptions<FailoverOptions>>().Value.LeaseDuration);
        await leadership.Token.CancelledAsync();
    }

    /// <summary>Waits until the cluster has a leader and a standby again.</summary>
    public async Task WaitForSuccessorAsync()
    {
        await Eventually.TrueAsync(() => Leader.Election.IsLeader || Standby.Election.IsLeader, () => "the election has no leader");
        if (Standby.Election.IsLeader)
        {
            (Leader, Standby) = (Standby, Leader);
        }

        await WaitForBothCandidatesAsync();
    }

    public Task<RecipeMember> StartVoterAsync() =>
        StartAsync("a", clock: null, $"--Failover:Members:a=127.0.0.1:{_port.Number}", $"--Failover:DataDirectory={_data.FullName}");

    /// <summary>Starts a non-voting member after <see cref="StartVoterAsync"/>.</summary>
    public Task<RecipeMember> JoinAsync(string name) => StartAsync(name, clock: null, $"--Failover:Join=127.0.0.1:{_port.Number}");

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

    private Task WaitForBothCandidatesAsync() => Eventually.TrueAsync("a member is not eligible", async () =>
    {
        var explanation = await Leader.Get<IFailoverOperations>().ExplainAsync(Leader.Election.Name, Token);
        return explanation?.Candidates.Count(candidate => candidate.Rank is not null) == 2;
    });

    private async Task<RecipeMember> StartAsync(string name, SuspendableClock? clock, params string[] settings)
    {
        // The empty builder ignores the settings file of a sample, which is in the tests' directory.
        var builder = WebApplication.CreateEmptyBuilder(
            new WebApplicationOptions { Args = [$"--Failover:Member={name}", "--Failover:WarmUp=false", .. settings] });
        var log = new LogRecorder();
        builder.WebHost.UseTestServer();
        builder.Logging.AddProvider(log);
        builder.Services.PostConfigure<FailoverOptions>(TolerantTimings.Apply);
        clock?.Register(builder.Services);
        prepare?.Invoke(builder.Services);
        var member = new RecipeMember(name, recipe(builder), log);
        _members.Push(member);
        await member.Application.StartAsync(Token);
        return member;
    }
}
