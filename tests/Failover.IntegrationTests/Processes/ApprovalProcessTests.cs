using System.Net;
using System.Text.Json.Nodes;
using Failover.Serialization;
using Failover.Testing;
using TaskDispatch;
using TaskDispatch.Cluster;
using TaskDispatch.Records;

namespace Failover.IntegrationTests.Processes;

/// <summary>The invariant <em>approval</em> on real processes: there is no promotion without an approval, whichever process dies.</summary>
[Collection<MemberProcesses>]
public sealed class ApprovalProcessTests : IAsyncLifetime
{
    private readonly DispatchCluster _cluster = new(
        3,
        $"--Failover:Elections:{TaskDispatchOptions.Election}:Promotion:Policy=operator-approved",
        $"--Failover:Elections:{TaskDispatchOptions.Election}:Promotion:ApproveReturn=true");

    private static CancellationToken Cancelled => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        await _cluster.Store.InitializeAsync(CancellationToken.None);
        _cluster.StartAll();
    }

    public async ValueTask DisposeAsync()
    {
        _cluster.KeepFiles = TestContext.Current.TestState?.Result == TestResult.Failed;
        await _cluster.DisposeAsync();
    }

    [LongFact]
    public async Task There_is_no_leader_until_an_operator_approves_even_if_leader_and_coordinator_die()
    {
        var leader = (await BeganAsync(1)).Member;
        await KillAsync(leader);
        var others = _cluster.Names.Where(name => name != leader).ToArray();
        await RequestAsync(others[0], request => request.Candidate is not null);

        var coordinator = await CoordinatorAsync(others);
        await KillAsync(coordinator);
        _cluster.Start(leader);
        _cluster.Start(coordinator);
        var survivor = others.First(name => name != coordinator);
        var request = await RequestAsync(survivor, open => open.Evidence.Candidates.Count(candidate => candidate.Rank is not null) == 3);
        _cluster.Records.Read();
        Assert.Single(_cluster.Records.Lines, line => line.Kind == RecordKind.LeadershipBegan);

        await ApproveAsync(request, survivor, via: coordinator);
        Assert.Equal(survivor, (await BeganAsync(2)).Member);
        _cluster.Records.Read();
        Assert.Empty(RecordChecker.Check(TaskDispatchOptions.Election, _cluster.Records.Lines).Violations);
    }

    /// <summary>Approves as an operator would, and rereads the evidence if it has changed.</summary>
    private async Task ApproveAsync(PromotionRequest request, string candidate, string via)
    {
        using var client = new HttpClient { BaseAddress = _cluster.HttpAddress(via), Timeout = Eventually.Limit };
        while (true)
        {
            using var body = JsonContent.Create(
                new JsonObject { ["request"] = request.Number, ["revision"] = request.Revision, ["candidate"] = candidate });
            using var response = await client.PostAsync(
                new Uri($"/failover/elections/{TaskDispatchOptions.Election}/approve", UriKind.Relative), body, Cancelled);
            if (response.StatusCode is not (HttpStatusCode.PreconditionFailed or HttpStatusCode.Conflict))
            {
                Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync(Cancelled));
                return;
            }

            request = await RequestAsync(via, open => open.Evidence.Candidates.Any(report => report.Rank is not null && report.Member == candidate));
        }
    }

    private async Task<RecordLine> BeganAsync(long term) =>
        await _cluster.Records.WaitForAsync(line => line.Kind == RecordKind.LeadershipBegan && line.Term == term, 0, Eventually.Limit)
        ?? throw new TimeoutException($"Nobody began to lead in term {term}.");

    private async Task KillAsync(string name)
    {
        _cluster.Member(name).Send(ProcessSignal.Kill);
        await _cluster.EndAsync(name);
    }

    private async Task<string> CoordinatorAsync(string[] running)
    {
        while (true)
        {
            if (await TryAsync(() => _cluster.Http(running[0]).GetStringAsync(new Uri("/coordinator", UriKind.Relative), Cancelled)) is { } name
                && running.Contains(name))
            {
                return name;
            }
        }
    }

    /// <summary>Waits until a member reports an open request that matches the condition.</summary>
    private async Task<PromotionRequest> RequestAsync(string queried, Func<PromotionRequest, bool> isAsExpected)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(50));
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(Cancelled);
        timeout.CancelAfter(Eventually.Limit);
        while (await timer.WaitForNextTickAsync(timeout.Token))
        {
            var requests = await TryAsync(() => _cluster.Http(queried).GetFromJsonAsync(
                "/failover/requests", FailoverJson.Default.IReadOnlyListPromotionRequest, timeout.Token));
            if (requests is [var request] && isAsExpected(request))
            {
                return request;
            }
        }

        throw new TimeoutException("The request is not as expected.");
    }

    /// <summary>A member that is starting or has just been killed does not respond.</summary>
    private static async Task<T?> TryAsync<T>(Func<Task<T>> query)
        where T : class?
    {
        try
        {
            return await query();
        }
        catch (Exception error) when (error is HttpRequestException or TaskCanceledException && !Cancelled.IsCancellationRequested)
        {
            return null;
        }
    }
}
