using System.Net;
using Failover.Configuration;

namespace Failover.Tests.Configuration;

/// <summary>A member may listen on every address of its machine, as containers with published ports need.</summary>
public sealed class ListenAddressTests
{
    [Theory]
    [InlineData("0.0.0.0:7101")]
    [InlineData("[::]:7101")]
    [InlineData("*:7101")]
    [InlineData(" *:7101 ")]
    [InlineData("127.0.0.1:7101")]
    public void A_wildcard_address_is_accepted(string text)
    {
        Assert.True(MemberAddress.TryParseListen(text, out var address, out _));
        Assert.Equal(text.Contains("127", StringComparison.Ordinal), address.IsLoopback);
        Assert.Equal(7101, address.EndPoint is DnsEndPoint name ? name.Port : ((IPEndPoint)address.EndPoint).Port);
    }

    [Theory]
    [InlineData("0.0.0.0")]
    [InlineData("*:70000")]
    [InlineData("**:7101")]
    public void An_invalid_listen_address_is_rejected(string text)
    {
        Assert.False(MemberAddress.TryParseListen(text, out _, out var problem));
        Assert.NotEmpty(problem);
    }

    [Fact]
    public void A_reachable_listen_address_requires_a_trusted_network() => Assert.Contains(
        "other machines can reach Failover:ListenAddress ('0.0.0.0:7101')",
        Assert.Single(OptionsTester.Errors(
            ("Member", "n1"), ("Members:n1", "127.0.0.1:7101"), ("ListenAddress", "0.0.0.0:7101"), ("DataDirectory", "data"))),
        StringComparison.Ordinal);
}
