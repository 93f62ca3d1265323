using Microsoft.Extensions.Logging;

namespace Failover.AspNetCore.Clients;

/// <summary>Log messages of <c>RouteToLeader</c>, 5100 to 5119. Event ids are never reused.</summary>
internal static partial class ClientLog
{
    [LoggerMessage(5100, LogLevel.Debug, "A request to '{Election}' is waiting: {Reason}")]
    public static partial void RequestWaits(this ILogger logger, string election, string reason);
}
