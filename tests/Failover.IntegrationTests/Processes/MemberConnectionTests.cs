using TaskDispatch.Cluster;

namespace Failover.IntegrationTests.Processes;

[Collection<MemberProcesses>]
public sealed class MemberConnectionTests
{
    [Fact]
    public async Task A_member_that_dies_during_a_connect_causes_an_HTTP_error()
    {
        await using var port = new ResettingPort();
        using var http = new HttpClient(MemberConnection.CreateHandler());

        // The reset hits the critical moment by chance: without the handler, about every fourth request.
        for (var request = 0; request < 200; request++)
        {
            await Assert.ThrowsAsync<HttpRequestException>(() => http.GetStringAsync(port.Address, TestContext.Current.CancellationToken));
        }
    }
}
