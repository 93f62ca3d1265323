using System.Diagnostics;
using System.Text.Json;
using System.Text.RegularExpressions;
using k8s;
using k8s.Models;

namespace Samples.Tests.Deployment;

/// <summary>The files of <c>deploy/</c>, as far as they can be checked without their platforms.</summary>
public sealed class DeploymentTests
{
    /// <summary>The default of <c>HostOptions.ShutdownTimeout</c>.</summary>
    private const int ShutdownSeconds = 30;

    private static readonly string[] Names = ["n1", "n2", "n3"];

    /// <summary>The settings that the Dockerfile gives every container.</summary>
    private static readonly Dictionary<string, string> ImageEnvironment =
        new() { ["Failover__ListenAddress"] = "*:7101", ["Failover__DataDirectory"] = "/data" };

    [Theory]
    [InlineData("shop.yaml")]
    [InlineData("voters.yaml")]
    public void Kubernetes_objects_are_valid_and_fit_each_other(string file)
    {
        var objects = Deployments.ObjectsOf(file, uncomment: Deployments.TrustNetwork);
        var set = Assert.Single(objects.OfType<V1StatefulSet>());
        var labels = set.Spec.Template.Metadata.Labels;
        var container = Assert.Single(set.Spec.Template.Spec.Containers);

        Assert.Contains(objects.OfType<V1Service>(), service => service.Metadata.Name == set.Spec.ServiceName && service.Spec.ClusterIP == "None");
        Assert.All(objects.OfType<V1Service>(), service => Assert.Equal(labels, service.Spec.Selector));
        Assert.Equal(labels, Assert.Single(objects.OfType<V1PodDisruptionBudget>()).Spec.Selector.MatchLabels);
        Assert.Equal(labels, Assert.Single(objects.OfType<V1NetworkPolicy>()).Spec.PodSelector.MatchLabels);
        Assert.Equal(
            set.Spec.VolumeClaimTemplates.Select(claim => claim.Metadata.Name)
                .Concat(set.Spec.Template.Spec.Volumes.Select(volume => volume.Name)),
            container.VolumeMounts.Select(mount => mount.Name));

        Deployments.AssertCluster([.. Enumerable.Range(0, set.Spec.Replicas!.Value).Select(pod => Deployments.OptionsOf(
            Deployments.EnvironmentOf(container, $"{set.Metadata.Name}-{pod}")))]);

        // Neither a rollout nor the loss of one node may take two voters.
        Assert.Equal("OnDelete", set.Spec.UpdateStrategy.Type);
        var apart = Assert.Single(set.Spec.Template.Spec.Affinity.PodAntiAffinity.RequiredDuringSchedulingIgnoredDuringExecution);
        Assert.Equal(labels, apart.LabelSelector.MatchLabels);

        // Some shells drop others.
        Assert.All(container.Env, variable => Assert.Matches("^[A-Za-z0-9_]+$", variable.Name));
    }

    /// <summary>Keys such as <c>Members__0</c> would add the voters of the image's settings file to those of the manifest.</summary>
    [Theory]
    [InlineData("shop.yaml", "Failover__Members")]
    [InlineData("voters.yaml", "Failover__Members")]
    [InlineData("workers.yaml", "Failover__Join")]
    public void A_manifest_lists_all_voters_in_one_value(string file, string list)
    {
        var variables = Deployments.PodOf(file).Containers.Single().Env;

        var variable = Assert.Single(variables, variable => variable.Name.StartsWith(list, StringComparison.Ordinal));

        Assert.Equal(list, variable.Name);
        Assert.Equal(Enumerable.Range(0, 3).Select(pod => $"shop-{pod}=shop-{pod}.shop-members:7101"), variable.Value.Split(','));
    }

    [Fact]
    public void A_voter_advertises_an_address_that_includes_its_namespace() =>
        Assert.Equal("http://shop-1.shop-members.sales.svc:8080", Deployments.OptionsOf(Deployments.EnvironmentOfVoter(1)).AdvertisedAddress);

    [Theory]
    [InlineData("shop.yaml")]
    [InlineData("voters.yaml")]
    public void Pods_without_a_disk_join_those_of_the_stateful_set(string file)
    {
        var voters = Deployments.ObjectsOf(file, uncomment: Deployments.TrustNetwork);
        var objects = Deployments.ObjectsOf("workers.yaml", uncomment: Deployments.TrustNetwork);
        var workers = Assert.Single(objects.OfType<V1Deployment>());
        var container = Assert.Single(workers.Spec.Template.Spec.Containers);
        var options = Deployments.OptionsOf(Deployments.EnvironmentOf(container, "shop-workers-1"));

        var set = voters.OfType<V1StatefulSet>().Single();
        var member = Deployments.OptionsOf(Deployments.EnvironmentOf(set.Spec.Template.Spec.Containers.Single(), "shop-0"));
        Assert.Equal(member.Members.Values, options.Join);
        Assert.Equal((member.ClusterId, "http://10.0.0.9:8080"), (options.ClusterId, options.AdvertisedAddress));
        Assert.Equal(workers.Spec.Selector.MatchLabels, objects.OfType<V1Service>().Single().Spec.Selector);
        Assert.Equal(workers.Spec.Selector.MatchLabels, workers.Spec.Template.Metadata.Labels);
        Assert.Equal(workers.Spec.Selector.MatchLabels, objects.OfType<V1NetworkPolicy>().Single().Spec.PodSelector.MatchLabels);
        Assert.Contains(
            voters.OfType<V1NetworkPolicy>().Single().Spec.Ingress[0].FromProperty,
            peer => peer.PodSelector.MatchLabels.SequenceEqual(workers.Spec.Selector.MatchLabels));
    }

    [Theory]
    [InlineData("shop.yaml")]
    [InlineData("voters.yaml")]
    [InlineData("workers.yaml")]
    public void A_pod_stops_gracefully_and_restarts_with_the_same_image(string file)
    {
        var pod = Deployments.PodOf(file);
        var container = Assert.Single(pod.Containers);

        Assert.True(pod.ShareProcessNamespace);
        Assert.InRange(container.Lifecycle.PreStop.Sleep.Seconds, 1, pod.TerminationGracePeriodSeconds!.Value - ShutdownSeconds - 1);
        Assert.Matches(":(?!latest$)[^/]+$", container.Image);
        Assert.Equal("IfNotPresent", container.ImagePullPolicy);
    }

    [Theory]
    [InlineData("docker/compose.yaml", "/data/")]
    [InlineData("kubernetes/shop.yaml", "/data/")]
    [InlineData("kubernetes/voters.yaml", "/data/")]
    [InlineData("systemd/shop.service", "%S/shop/")]
    [InlineData("systemd/failover.service", "%S/failover/")]
    [InlineData("windows/Install-Shop.ps1", @"$DataDirectory\")]
    public void A_voter_keeps_an_audit_file_in_its_data_directory(string file, string directory) =>
        Assert.Matches($@"AuditTrail__File(=|: |, value: ){Regex.Escape(directory)}audit\.jsonl", Deployments.Text($"deploy/{file}"));

    [Fact]
    public void The_repair_pod_mounts_a_voters_volume_as_the_same_user()
    {
        var set = Deployments.ObjectsOf("shop.yaml").OfType<V1StatefulSet>().Single();
        var pod = KubernetesYaml.Deserialize<V1Pod>(Deployments.Text("deploy/kubernetes/repair.yaml"), strict: true).Spec;
        var voter = set.Spec.Template.Spec;

        Assert.Equal($"{set.Spec.VolumeClaimTemplates[0].Metadata.Name}-{set.Metadata.Name}-0", pod.Volumes[0].PersistentVolumeClaim.ClaimName);
        Assert.Equal(KubernetesYaml.Serialize(voter.SecurityContext), KubernetesYaml.Serialize(pod.SecurityContext));
        Assert.Equal(voter.Containers[0].Image, pod.Containers[0].Image);
    }

    [Theory]
    [InlineData("docker/Dockerfile")]
    [InlineData("docker/failover.Dockerfile")]
    [InlineData("kubernetes/shop.yaml")]
    [InlineData("kubernetes/voters.yaml")]
    [InlineData("kubernetes/workers.yaml")]
    [InlineData("systemd/member.env")]
    [InlineData("windows/Install-Shop.ps1")]
    public void A_deployment_states_the_default_cluster_id_and_listens_on_IPv4_and_IPv6(string file)
    {
        var text = Deployments.Text($"deploy/{file}");

        Assert.Matches($@"(?m)ClusterId(=|, value: | = '){new Failover.FailoverOptions().ClusterId}\b", text);
        Assert.Matches(@"ListenAddress(=|, value: "")\*:", text);
    }

    [Fact]
    public void Compose_starts_three_members_that_know_each_other()
    {
        var file = ComposeFile.Read();

        Deployments.AssertCluster([.. file.Services.Values.Select(service => Deployments.OptionsOf(
            service.Environment.Concat(ImageEnvironment)))]);
        Assert.All(file.Services, service => Assert.Equal([$"{service.Key}:/data"], service.Value.Volumes));

        // One image for several services would be built by each of them at the same time.
        Assert.All(file.Services.Values, service => Assert.Null(service.Image));
        Assert.Equal(file.Services.Keys, file.Volumes.Keys);

        // A missing token is an error. Its file reaches neither git nor an image.
        Assert.All(
            file.Services.Values,
            service => Assert.StartsWith("${FAILOVER_TOKEN:?", service.Environment["Operators__admin"], StringComparison.Ordinal));
        string[] ignoreFiles = [".gitignore", "Dockerfile.dockerignore", "failover.Dockerfile.dockerignore"];
        Assert.All(ignoreFiles, name => Assert.Matches(@"(?m)^(\*\*/)?\.env\r?$", Deployments.Text($"deploy/docker/{name}")));
    }

    [Theory]
    [InlineData("shop.service", "/opt/shop/Web")]
    [InlineData("failover.service", "/opt/failover/failover")]
    public async Task Systemd_accepts_the_unit_and_its_settings_make_a_member(string name, string program)
    {
        var settings = Deployments.EnvironmentOfUnit(name, uncomment: Deployments.TrustNetwork);
        Deployments.AssertCluster([.. Names.Select(member =>
            Deployments.OptionsOf(new Dictionary<string, string>(settings) { ["Failover__Member"] = member }))]);

        Requires.Linux("systemd");
        Assert.SkipUnless(File.Exists("/usr/bin/systemd-analyze"), "systemd-analyze is not installed.");
        using var folder = new TempDirectory();
        // The program and its settings are not on this machine, and systemd looks for them.
        var unit = folder.PathOf(name);
        await File.WriteAllTextAsync(
            unit,
            Deployments.Text($"deploy/systemd/{name}")
                .Replace(program, "/bin/sh", StringComparison.Ordinal)
                .Replace("/opt/shop", folder.FullName, StringComparison.Ordinal),
            TestContext.Current.CancellationToken);
        using var verify = Process.Start(new ProcessStartInfo("systemd-analyze", ["verify", "--man=no", unit]) { RedirectStandardError = true })!;
        var complaints = await verify.StandardError.ReadToEndAsync(TestContext.Current.CancellationToken);
        Assert.DoesNotContain(name, complaints, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Minimal")]
    [InlineData("Web")]
    public void Launch_profiles_start_one_member_or_three(string sample)
    {
        using var file = JsonDocument.Parse(Deployments.Text($"launch/{sample}/Properties/launchSettings.json"));
        var profiles = file.RootElement.GetProperty("profiles").EnumerateObject().ToDictionary(
            profile => profile.Name,
            profile => profile.Value.GetProperty("environmentVariables").EnumerateObject().ToDictionary(value => value.Name, value => value.Value.GetString()!));

        Assert.Empty(Deployments.OptionsOf(profiles["alone"]).Members);
        Deployments.AssertCluster([.. Names.Select(name => Deployments.OptionsOf(profiles[name]))]);
    }
}
