using System.Net;
using Failover.Configuration;

namespace Failover.Tests.Configuration;

/// <summary>Addresses that are accepted with a warning.</summary>
public sealed class AddressWarningsTests
{
    private const string IPv4Only =
        "Failover:ListenAddress = '0.0.0.0:7101' accepts only IPv4 connections, but this member is reached over IPv6. Use '*:7101' to accept both.";

    [Theory]
    [InlineData("0.0.0.0:7101", "n1:7101", "127.0.0.1 ::1 fe80::1 fd00::1", true)]
    [InlineData("0.0.0.0:7101", "n1:7101", "169.254.172.2 fd00::1", true)]
    [InlineData("0.0.0.0:7101", "[fd00::1]:7101", "10.0.0.1 fd00::1", true)]
    [InlineData("0.0.0.0:7101", "n1:7101", "10.0.0.1 fd00::1", false)]
    [InlineData("0.0.0.0:7101", "n1:7101", "127.0.0.1 ::1", false)]
    [InlineData("*:7101", "n1:7101", "fd00::1", false)]
    public void Listening_on_IPv4_only_is_reported_if_the_member_needs_IPv6(string listen, string own, string local, bool isReported)
    {
        var options = new FailoverOptions { Member = "n1", Members = { ["n1"] = own }, ListenAddress = listen };
        var problems = new ConfigurationProblems("Failover");

        AddressWarnings.Check(options, () => [.. local.Split(' ').Select(IPAddress.Parse)], problems);

        Assert.Equal(isReported ? [IPv4Only] : [], problems.Warnings);
    }

    [Theory]
    [InlineData("Join:0", "127.1:7101", "is read as 127.0.0.1")]
    [InlineData("AdvertisedAddress", "http://fd00::1:8080", "is not a valid URL")]
    public void A_doubtful_address_is_reported(string key, string value, string warning) => Assert.StartsWith(
        $"Failover:{key} = '{value}' {warning}", Assert.Single(OptionsTester.Accept((key, value)).Advice), StringComparison.Ordinal);
}
