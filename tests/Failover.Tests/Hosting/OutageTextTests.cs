using Failover.Hosting;
using Failover.Transport;

namespace Failover.Tests.Hosting;

/// <summary>The status of a cluster without a majority names the members to start.</summary>
public sealed class OutageTextTests
{
    [Theory]
    [InlineData("n2 n3", null)]
    [InlineData("n2", null)]
    [InlineData("", "No majority: n2 and n3 are not responding. No member can lead or be promoted. Start one of them.")]
    public void The_text_for_three_voters_names_the_members_to_start(string responding, string? expected) =>
        AssertOutage(["n2", "n3"], responding, expected);

    [Theory]
    [InlineData("", "No majority: n2 is not responding. No member can lead or be promoted. Start it.")]
    [InlineData("n2", null)]
    public void The_text_for_two_voters_names_the_members_to_start(string responding, string? expected) =>
        AssertOutage(["n2"], responding, expected);

    [Fact]
    public void The_text_for_five_voters_names_the_members_to_start() => AssertOutage(
        ["n2", "n3", "n4", "n5"], "",
        "No majority: n2, n3, n4 and n5 are not responding. No member can lead or be promoted. Start 2 of them.");

    [Fact]
    public void A_majority_is_not_enough_before_bootstrap() => Assert.Equal(
        "This cluster has not bootstrapped: it is waiting for n3. It bootstraps when all its voters are running with the same voter set.",
        OutageMonitor.Describe([new PeerFinding("n2", true, ""), new PeerFinding("n3", false, "")], ["n3"])?.Text);

    private static void AssertOutage(string[] others, string responding, string? expected) => Assert.Equal(
        expected,
        OutageMonitor.Describe(
            [.. others.Select(member => new PeerFinding(member, responding.Contains(member, StringComparison.Ordinal), ""))], [])?.Text);
}
