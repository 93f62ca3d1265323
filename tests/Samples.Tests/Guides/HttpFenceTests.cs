using System.Net;
using Failover;
using Failover.Fencing;
using Failover.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Samples.Tests.Guides;

/// <summary>A service refuses the requests of a leader that was replaced.</summary>
public sealed class HttpFenceTests : IDisposable
{
    private readonly TempDirectory _folder = new();

    private static CancellationToken Cancelled => TestContext.Current.CancellationToken;

    private string Fence => _folder.PathOf("prices.fence");

    [Fact]
    public async Task A_service_refuses_requests_in_lower_terms_and_without_one()
    {
        var builder = WebApplication.CreateSlimBuilder(["--urls=http://127.0.0.1:0"]);
        builder.Logging.ClearProviders();
        await using var app = builder.Build();
        var written = new List<string>();
        app.MapPut("/prices/{price}", (string price) => written.Add(price)).RequireTerm(Fence);
        await app.StartAsync(Cancelled);
        using var client = new HttpClient
        {
            BaseAddress = new Uri(app.Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()!.Addresses.First()),
        };

        Assert.Equal(HttpStatusCode.OK, await PutAsync("1", 1));
        Assert.Equal(HttpStatusCode.OK, await PutAsync("2", 5));
        var refusal = await Assert.ThrowsAsync<StaleTermException>(() => PutAsync("3", 4));
        using var without = await client.PutAsync("/prices/4", null, Cancelled);

        Assert.Equal((4, 5), (refusal.Term, refusal.HighestTerm));
        Assert.Equal(HttpStatusCode.PreconditionRequired, without.StatusCode);
        Assert.Equal(["1", "2"], written);

        var election = new FakeElection("prices");
        var leadership = election.Grant();
        using var request = new HttpRequestMessage(HttpMethod.Put, "/prices/5");
        refusal = await Assert.ThrowsAsync<StaleTermException>(() => HttpFence.SendAsync(client, request, leadership, Cancelled));
        Assert.Equal((1, 5), (refusal.Term, refusal.HighestTerm));
        election.Revoke();
        await Assert.ThrowsAsync<LeadershipLostException>(() => HttpFence.SendAsync(client, request, leadership, Cancelled));

        async Task<HttpStatusCode> PutAsync(string price, long term)
        {
            using var request = new HttpRequestMessage(HttpMethod.Put, $"/prices/{price}");
            using var answer = await HttpFence.SendAsync(client, request, term, Cancelled);
            return answer.StatusCode;
        }
    }

    public void Dispose() => _folder.Dispose();
}
