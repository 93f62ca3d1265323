using System.Text.RegularExpressions;
using k8s.Models;
using Microsoft.Extensions.Options;

namespace Samples.Tests.Deployment;

/// <summary>A shipped file may set <c>TrustNetwork</c> only if it also restricts the cluster port to the members.</summary>
public sealed partial class TrustNetworkTests
{
    private static readonly string[] ShippedFolders = ["deploy", "samples", "docs/deploy"];

    /// <summary>The Kubernetes labels of the members' pods.</summary>
    private static readonly string[] MemberApps = ["shop", "shop-worker"];

    /// <summary>A file that is added to this list needs a test of its restriction in this class.</summary>
    [Fact]
    public void Only_files_that_restrict_the_port_set_it()
    {
        var files = ShippedFolders
            .SelectMany(folder => Directory.EnumerateFiles(Path.Combine(Repository.Root, folder), "*", SearchOption.AllDirectories))
            .Where(file => File.ReadLines(file).Any(SetsTrustNetwork().IsMatch))
            .Select(file => Path.GetRelativePath(Repository.Root, file).Replace('\\', '/'))
            .Order(StringComparer.Ordinal);

        Assert.Equal(["deploy/docker/compose.yaml", "deploy/windows/Install-Shop.ps1"], files);
    }

    [Fact]
    public void Compose_keeps_the_port_on_a_network_of_members()
    {
        var file = ComposeFile.Read();

        // Any attribute, such as "external", could share the network with other containers.
        Assert.Null(Assert.Single(file.Networks).Value);
        Assert.All(file.Services.Values, service =>
        {
            Assert.Contains("Failover__Member", service.Environment.Keys);
            Assert.Equal(file.Networks.Keys, service.Networks);
            Assert.All(service.Ports, port => Assert.EndsWith(":8080", port, StringComparison.Ordinal));
        });
    }

    [Theory]
    [InlineData("shop.yaml")]
    [InlineData("voters.yaml")]
    [InlineData("workers.yaml")]
    public void A_network_policy_admits_only_members_to_ports_other_than_HTTP(string file)
    {
        var policy = Assert.Single(Deployments.ObjectsOf(file).OfType<V1NetworkPolicy>()).Spec;

        Assert.Contains("Ingress", policy.PolicyTypes);
        var rule = Assert.Single(policy.Ingress, rule => rule.Ports is not [{ Port.Value: "8080", EndPort: null }]);
        Assert.NotEmpty(rule.FromProperty);
        Assert.All(rule.FromProperty, peer =>
        {
            Assert.True(peer is { IpBlock: null, NamespaceSelector: null });
            Assert.Contains(peer.PodSelector.MatchLabels["app"], MemberApps);
        });
    }

    [Fact]
    public void The_Windows_script_opens_the_port_only_to_IP_addresses_that_the_operator_lists()
    {
        var script = Deployments.Text("deploy/windows/Install-Shop.ps1");

        Assert.Matches(@"(?m)^ +\[Parameter\(Mandatory\b.*\[ipaddress\[\]\] \$AllowFrom\r?$", script);
        Assert.Matches(@"New-NetFirewallRule .* -LocalPort \$port[\s`]+-RemoteAddress \$AllowFrom\b", script);
    }

    [Theory]
    [InlineData("shop.service")]
    [InlineData("failover.service")]
    public void A_systemd_member_does_not_start_until_the_operator_chooses_a_protection(string unit)
    {
        var error = Assert.Throws<OptionsValidationException>(() => Deployments.OptionsOf(Deployments.EnvironmentOfUnit(unit)));

        Assert.Contains("TrustNetwork", Assert.Single(error.Failures), StringComparison.Ordinal);
    }

    /// <summary>A NetworkPolicy does not count as a restriction, because many clusters accept one without enforcing it.</summary>
    [Theory]
    [InlineData("shop.yaml", "shop-0")]
    [InlineData("voters.yaml", "shop-0")]
    [InlineData("workers.yaml", "shop-workers-1")]
    public void A_pod_does_not_start_until_the_operator_chooses_a_protection(string file, string pod)
    {
        var environment = Deployments.EnvironmentOf(Deployments.PodOf(file).Containers.Single(), pod);

        var error = Assert.Throws<OptionsValidationException>(() => Deployments.OptionsOf(environment));

        Assert.Contains("TrustNetwork", Assert.Single(error.Failures), StringComparison.Ordinal);
    }

    /// <summary>Matches environment variables, arguments, JSON, YAML and C#, unless the line is commented out.</summary>
    [GeneratedRegex(@"^(?!\s*#).*TrustNetwork\W+(value\W+)?true", RegexOptions.IgnoreCase)]
    private static partial Regex SetsTrustNetwork();
}
