using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;

namespace Failover.Configuration;

/// <summary>Finds addresses that are valid but are unlikely to work as intended.</summary>
internal static class AddressWarnings
{
    /// <summary>Adds the warnings. The local addresses are listed only if needed.</summary>
    public static void Check(FailoverOptions options, Func<IReadOnlyList<IPAddress>> localAddresses, ConfigurationProblems problems)
    {
        foreach (var member in MemberEntry.Read(options.Members).Concat(MemberEntry.Read(options.Join)))
        {
            // IPAddress.Parse accepts 10.0.1 and reads 010 as octal.
            if (IpOf(member) is { AddressFamily: AddressFamily.InterNetwork } ip
                && char.IsAsciiDigit(member.Address[0])
                && !member.Address.StartsWith($"{ip}:", StringComparison.Ordinal))
            {
                problems.Warn(member.Key, member.Address, $"is read as {ip}. Specify all four parts, without leading zeros.");
            }
        }

        if (options.ListenAddress is { } listen
            && MemberAddress.TryParseListen(listen, out var parsed, out _)
            && parsed.EndPoint is IPEndPoint endPoint
            && endPoint.Address.Equals(IPAddress.Any)
            && (HasIPv6Address(options) || IsIPv6Only(localAddresses())))
        {
            problems.Warn(
                nameof(options.ListenAddress),
                listen,
                $"accepts only IPv4 connections, but this member is reached over IPv6. Use '*:{endPoint.Port}' to accept both.");
        }

        if (options.AdvertisedAddress is { } advertised
            && advertised.Contains("://", StringComparison.Ordinal)
            && !Uri.TryCreate(advertised, UriKind.Absolute, out _))
        {
            problems.Warn(
                nameof(options.AdvertisedAddress),
                advertised,
                "is not a valid URL, so clients cannot be redirected to it. An IPv6 address needs brackets: http://[fd00::1]:8080");
        }
    }

    /// <summary>Returns the IP addresses of all network interfaces, or none if the system does not provide them.</summary>
    public static IReadOnlyList<IPAddress> GetLocalAddresses()
    {
        try
        {
            return [.. NetworkInterface.GetAllNetworkInterfaces()
                .SelectMany(adapter => adapter.GetIPProperties().UnicastAddresses)
                .Select(unicast => unicast.Address)];
        }
        catch (NetworkInformationException)
        {
            return [];
        }
    }

    private static bool HasIPv6Address(FailoverOptions options) => MemberEntry.Read(options.Members).Any(member =>
        member.Name == options.Member && IpOf(member) is { AddressFamily: AddressFamily.InterNetworkV6, IsIPv4MappedToIPv6: false });

    /// <summary>Link-local addresses do not count: IPv6-only pods may have one from 169.254.0.0/16 for outbound traffic.</summary>
    private static bool IsIPv6Only(IReadOnlyList<IPAddress> addresses)
    {
        var routable = addresses
            .Where(ip => !IPAddress.IsLoopback(ip) && !ip.IsIPv6LinkLocal && ip.GetAddressBytes() is not [169, 254, _, _]);
        return routable.Select(ip => ip.AddressFamily).Distinct().ToArray() is [AddressFamily.InterNetworkV6];
    }

    private static IPAddress? IpOf(MemberEntry member) =>
        MemberAddress.TryParse(member.Address, out var address, out _) ? (address.EndPoint as IPEndPoint)?.Address : null;
}
