using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text.RegularExpressions;

namespace Failover.Configuration;

/// <summary>A member's cluster address, parsed from <c>host:port</c>.</summary>
/// <param name="EndPoint">An <see cref="IPEndPoint"/> or a <see cref="DnsEndPoint"/>.</param>
/// <param name="IsLoopback">Whether only processes of the same machine can reach it.</param>
internal sealed partial record MemberAddress(EndPoint EndPoint, bool IsLoopback)
{
    /// <summary>The wildcard hosts. The asterisk includes IPv6 if the machine supports it.</summary>
    private static readonly (string Host, Func<int, EndPoint> At)[] Wildcards =
    [
        ("*", port => new DnsEndPoint("*", port)),
        ("0.0.0.0", port => new IPEndPoint(IPAddress.Any, port)),
        ("[::]", port => new IPEndPoint(IPAddress.IPv6Any, port)),
    ];

    /// <summary>Parses an address that has passed validation.</summary>
    public static MemberAddress Parse(string text) =>
        TryParse(text.Trim(), out var address, out var problem) ? address : throw new InvalidOperationException($"'{text}': {problem}");

    /// <summary>Parses a listen address that has passed validation.</summary>
    public static MemberAddress ParseListen(string text) =>
        TryParseListen(text, out var address, out var problem) ? address : throw new InvalidOperationException($"'{text}': {problem}");

    /// <summary>Parses an address. On failure, <paramref name="problem"/> describes the error.</summary>
    public static bool TryParse(string text, [NotNullWhen(true)] out MemberAddress? address, [NotNullWhen(false)] out string? problem)
    {
        address = null;
        problem = FindOtherForm(text);
        if (problem is not null)
        {
            return false;
        }

        var colon = text.LastIndexOf(':');
        if (colon <= 0)
        {
            problem = "must be host:port, for example '10.0.0.1:7000' or 'node1.example.org:7000'.";
            return false;
        }

        var host = text[..colon];
        if (!int.TryParse(text.AsSpan(colon + 1), NumberStyles.None, CultureInfo.InvariantCulture, out var port) || port is < 1 or > 65535)
        {
            problem = $"the port '{text[(colon + 1)..]}' must be a number from 1 to 65535.";
            return false;
        }

        return TryParseHost(host, port, out address, out problem);
    }

    /// <summary>Parses the addresses of named members, and skips those that are invalid.</summary>
    public static IEnumerable<KeyValuePair<string, EndPoint>> ParseValid(IEnumerable<KeyValuePair<string, string>> members)
    {
        foreach (var (name, text) in members)
        {
            if (TryParse(text, out var address, out _))
            {
                yield return KeyValuePair.Create(name, address.EndPoint);
            }
        }
    }

    /// <summary>Parses a listen address, whose host may also be a wildcard: <c>*</c>, <c>0.0.0.0</c> or <c>[::]</c>.</summary>
    public static bool TryParseListen(string text, [NotNullWhen(true)] out MemberAddress? address, [NotNullWhen(false)] out string? problem)
    {
        var trimmed = text.Trim();
        foreach (var (host, at) in Wildcards)
        {
            if (trimmed.StartsWith($"{host}:", StringComparison.Ordinal)
                && TryParse($"localhost{trimmed[host.Length..]}", out var local, out problem))
            {
                address = new MemberAddress(at(((IPEndPoint)local.EndPoint).Port), IsLoopback: false);
                return true;
            }
        }

        if (PortOnly().Match(trimmed) is { Success: true } port)
        {
            address = null;
            problem = $"must be host:port. To listen on all addresses, use '*:{port.Groups[1].Value}'.";
            return false;
        }

        return TryParse(trimmed, out address, out problem);
    }

    /// <summary>Recognizes a URL and a list, so that the message names the actual mistake.</summary>
    private static string? FindOtherForm(string text)
    {
        if (Url().Match(text) is { Success: true } url)
        {
            return "is a URL, but members do not use HTTP between them. " +
                $"Specify the host and the cluster port, for example '{url.Groups[1].Value}:7101'.";
        }

        if (SeveralAddresses().IsMatch(text))
        {
            return "contains several addresses. Separate the entries of Join and Members with commas, " +
                "and give each entry of Members a name: n1=host1:7101,n2=host2:7101";
        }

        return null;
    }

    private static bool TryParseHost(
        string host, int port, [NotNullWhen(true)] out MemberAddress? address, [NotNullWhen(false)] out string? problem)
    {
        address = null;
        problem = null;
        var isBracketed = host.StartsWith('[') && host.EndsWith(']');
        switch (Uri.CheckHostName(host))
        {
            case UriHostNameType.IPv6 when !isBracketed:
                problem = $"an IPv6 address needs brackets: '[{host}]:{port}'.";
                return false;
            case UriHostNameType.IPv4 or UriHostNameType.IPv6:
                var ip = IPAddress.Parse(host);
                problem = FindProblem(ip.IsIPv4MappedToIPv6 ? ip.MapToIPv4() : ip, host);
                if (problem is not null)
                {
                    return false;
                }

                address = new MemberAddress(new IPEndPoint(ip, port), IPAddress.IsLoopback(ip));
                return true;
            case UriHostNameType.Dns:
                var isLocal = host.Equals("localhost", StringComparison.OrdinalIgnoreCase);
                address = new MemberAddress(
                    isLocal ? new IPEndPoint(IPAddress.Loopback, port) : new DnsEndPoint(host, port, AddressFamily.Unspecified), isLocal);
                return true;
            case var _ when host == "*":
                problem = FindProblem(IPAddress.Any, host)!;
                return false;
            default:
                problem = $"'{host}' is neither a host name nor an IP address.";
                return false;
        }
    }

    /// <summary>Returns why other members cannot connect to an address, or null if they can.</summary>
    private static string? FindProblem(IPAddress ip, string host)
    {
        if (ip.Equals(IPAddress.Any) || IsUnspecified(ip))
        {
            return $"'{host}' is a wildcard. Use the address that the other members connect to.";
        }

        if (ip.IsIPv6LinkLocal)
        {
            return $"'{host}' is a link-local address: its interface name differs on each machine, so members cannot exchange it. " +
                "Use a unique local address (fd…), a global address, or a host name.";
        }

        if (ip.IsIPv6Multicast || ip.Equals(IPAddress.Broadcast) || IsMulticast(ip))
        {
            return $"'{host}' is a multicast or broadcast address. Use a single machine's address.";
        }

        return null;
    }

    private static bool IsUnspecified(IPAddress ip) =>
        ip.AddressFamily == AddressFamily.InterNetworkV6 && ip.GetAddressBytes().All(part => part == 0);

    private static bool IsMulticast(IPAddress ip) =>
        ip.AddressFamily == AddressFamily.InterNetwork && ip.GetAddressBytes()[0] is >= 224 and < 240;

    [GeneratedRegex(@"^[A-Za-z][A-Za-z0-9+.-]*://(\[[^\]]*\]|[^:/]*)")]
    private static partial Regex Url();

    [GeneratedRegex(@":[0-9]+[\s,;]+[^\s,;]+:[0-9]")]
    private static partial Regex SeveralAddresses();

    [GeneratedRegex(@"^(?:\+?:)?([0-9]+)$")]
    private static partial Regex PortOnly();
}
