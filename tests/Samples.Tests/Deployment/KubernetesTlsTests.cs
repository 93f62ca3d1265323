using System.Diagnostics;

namespace Samples.Tests.Deployment;

/// <summary>The manifests with their TLS lines uncommented. <c>.ci/platforms tls</c> runs the whole recipe on a cluster.</summary>
public sealed class KubernetesTlsTests
{
    [Theory]
    [InlineData("shop.yaml", "shop-1", "shop-1")]
    [InlineData("voters.yaml", "shop-2", "shop-2")]
    [InlineData("workers.yaml", "shop-workers-1", "joined")]
    public async Task A_pod_accepts_the_files_that_the_CLI_creates(string file, string pod, string certificate)
    {
        using var folder = new TempDirectory();
        await using var cli = new ShellSession(new ProcessStartInfo(
            "dotnet", [RunningSample.PathOf("Failover.Cli"), "certs", "shop-0", "shop-1", "shop-2", "--joined", "--out", folder.FullName]));
        Assert.True(await cli.WaitAsync(TimeSpan.FromMinutes(2)) == 0, cli.Output);
        var container = Deployments.PodOf(file, uncomment: "Failover__Tls").Containers.Single();
        var mountPath = container.VolumeMounts.Single(mount => mount.Name == "tls").MountPath;

        var options = Deployments.OptionsOf(Deployments.EnvironmentOf(container, pod).ToDictionary(
            variable => variable.Key, variable => variable.Value.Replace(mountPath, folder.FullName, StringComparison.Ordinal)));

        Assert.False(options.TrustNetwork);
        Assert.Equal($"{certificate}.crt", Path.GetFileName(options.Tls.Certificate));
    }

    [Theory]
    [InlineData("shop.yaml", "shop-tls")]
    [InlineData("voters.yaml", "shop-tls")]
    [InlineData("workers.yaml", "shop-workers-tls")]
    public void A_pod_mounts_the_whole_Secret_that_the_manual_creates_for_it(string file, string name)
    {
        var pod = Deployments.PodOf(file);
        var secret = pod.Volumes.Single(volume => volume.Name == "tls").Secret;
        var page = File.ReadAllText(Path.Combine(Repository.Root, "docs/deploy/kubernetes.md"));

        Assert.Equal(name, secret.SecretName);
        Assert.Contains($"kubectl create secret generic {name} ", page, StringComparison.Ordinal);

        // A cluster with TrustNetwork has no such Secret.
        Assert.True(secret.Optional);

        // A renewal would not reach a subPath, and a new voter's files would be missing from a list of items.
        Assert.Null(pod.Containers.Single().VolumeMounts.Single(mount => mount.Name == "tls").SubPath);
        Assert.Null(secret.Items);
    }
}
