using Failover.Cli.Http;

namespace Failover.Cli.Tests.Http;

public sealed class HandlerFactoryTests
{
    [Fact]
    public async Task A_member_that_dies_while_it_is_connected_to_is_an_HTTP_error()
    {
        await using var port = new ResettingPort();
        using var http = new HttpClient(HandlerFactory.Create(new HandlerSettings(null, null, null)));

        // The reset must hit a narrow window. With a plain handler, about every fourth request does.
        for (var request = 0; request < 200; request++)
        {
            await Assert.ThrowsAsync<HttpRequestException>(() => http.GetStringAsync(port.Address, TestContext.Current.CancellationToken));
        }
    }
}
