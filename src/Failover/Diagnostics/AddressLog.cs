using Microsoft.Extensions.Logging;

namespace Failover.Diagnostics;

/// <summary>The log messages about the addresses of voters. Event ids 4050 to 4079, which never change their meaning.</summary>
internal static partial class AddressLog
{
    [LoggerMessage(4050, LogLevel.Warning,
        "This member has been unable to reach coordinator {Coordinator} at {Address} for {Seconds:0} s, so it cannot lead. Other voters " +
        "respond. Check DNS, routing and firewalls between this host and that address.")]
    public static partial void CoordinatorUnreachable(this ILogger logger, string coordinator, string address, double seconds);

    [LoggerMessage(4051, LogLevel.Warning,
        "This member is a voter according to its data directory, but has not found the addresses of {Members} through Failover:Join. " +
        "List them there as NAME=HOST:PORT, or use Failover:Members instead.")]
    public static partial void VoterAddressesUnknown(this ILogger logger, string members);
}
