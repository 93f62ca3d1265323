using Failover.AspNetCore.Access;
using Failover.AspNetCore.Contracts;
using Failover.AspNetCore.Responses;
using Failover.AspNetCore.Routing;
using Failover.Serialization;
using Microsoft.AspNetCore.Http;

namespace Failover.AspNetCore.Commands;

/// <summary>Tests this member's alert receivers. A test does not change the cluster, so it is not audited.</summary>
internal sealed class AlertRoutes(ManagementApi api)
{
    public IEnumerable<FailoverRoute> All() =>
    [
        new()
        {
            Method = HttpMethods.Post,
            Pattern = "/alerts/test",
            AccessLevel = AccessLevel.Operate,
            Id = "testAlerts",
            Summary = "Sends a test alert to each receiver configured on the responding member, and returns the results.",
            Body = typeof(NoBody),
            Response = typeof(AlertTest),
            Problems = [400, 413, 415],
            Handle = TestAsync,
        },
    ];

    private async Task TestAsync(HttpContext context, Caller caller)
    {
        await BodyReader.ReadAsync(context.Request, HttpJson.Of<NoBody>());
        var test = await api.Operations.TestAlertsAsync(context.RequestAborted);
        api.Logger.AlertsTested(
            caller.Actor, caller.Method, caller.Address, test.Receivers.Count(receiver => receiver.Problem is null), test.Receivers.Count);
        await ResponseWriter.JsonAsync(context, test, FailoverJson.Default.AlertTest);
    }
}
