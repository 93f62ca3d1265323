using System.Net;
using Failover.Fencing;

namespace Failover.Tests.Fencing;

/// <summary>A stale term ends the leader's work, so no other response may be mistaken for one.</summary>
public sealed class HttpFenceResponseTests
{
    [Theory]
    [InlineData(HttpStatusCode.PreconditionFailed, null)]
    [InlineData(HttpStatusCode.PreconditionFailed, "5")]
    [InlineData(HttpStatusCode.PreconditionFailed, "six")]
    [InlineData(HttpStatusCode.OK, "6")]
    public async Task Only_a_failed_precondition_with_a_higher_term_is_a_stale_term(HttpStatusCode status, string? highest)
    {
        using var client = new HttpClient(new Resource(status, highest));
        using var request = new HttpRequestMessage(HttpMethod.Put, "http://prices.invalid/");

        using var response = await HttpFence.SendAsync(client, request, 5, TestContext.Current.CancellationToken);

        Assert.Equal(status, response.StatusCode);
    }

    [Fact]
    public async Task The_term_of_the_writer_replaces_one_that_the_request_already_has()
    {
        using var client = new HttpClient(new Resource(HttpStatusCode.PreconditionFailed, "6"));
        using var request = new HttpRequestMessage(HttpMethod.Put, "http://prices.invalid/") { Headers = { { HttpFence.Header, "9" } } };

        var error = await Assert.ThrowsAsync<StaleTermException>(
            () => HttpFence.SendAsync(client, request, 5, TestContext.Current.CancellationToken));

        Assert.Equal(["5"], request.Headers.GetValues(HttpFence.Header));
        Assert.Equal((5, 6), (error.Term, error.HighestTerm));
    }

    private sealed class Resource(HttpStatusCode status, string? highest) : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var response = new HttpResponseMessage(status);
            if (highest is not null)
            {
                response.Headers.Add(HttpFence.Header, highest);
            }

            return Task.FromResult(response);
        }
    }
}
