using Failover;
using k8s;
using k8s.Models;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace Samples.Tests.Deployment;

/// <summary>Reads the settings of a deployment as a member would.</summary>
internal static class Deployments
{
    /// <summary>The value of every Secret.</summary>
    public const string Token = "00112233445566778899aabbccddeeff";

    public static string Text(string path) => File.ReadAllText(Path.Combine(AppContext.BaseDirectory, path));

    /// <summary>The options that a member has with these environment variables.</summary>
    /// <exception cref="OptionsValidationException">A member would refuse to start with them.</exception>
    public static FailoverOptions OptionsOf(IEnumerable<KeyValuePair<string, string>> environment)
    {
        var settings = environment.Select(variable =>
            KeyValuePair.Create(variable.Key.Replace("__", ConfigurationPath.KeyDelimiter, StringComparison.Ordinal), (string?)variable.Value));
        var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings { EnvironmentName = Environments.Production });
        builder.Configuration.AddInMemoryCollection(settings);
        builder.Services.AddFailover(builder.Configuration.GetSection("Failover")).AddElection("jobs");
        using var host = builder.Build();
        return host.Services.GetRequiredService<IOptions<FailoverOptions>>().Value;
    }

    /// <summary>Resolves a container's variables as Kubernetes does: in order, expanding references to earlier ones.</summary>
    public static Dictionary<string, string> EnvironmentOf(V1Container container, string pod, string podIp = "10.0.0.9")
    {
        var resolved = new Dictionary<string, string>();
        foreach (var variable in container.Env)
        {
            resolved[variable.Name] = variable.ValueFrom switch
            {
                null => resolved.Aggregate(
                    variable.Value ?? "", (value, earlier) => value.Replace($"$({earlier.Key})", earlier.Value, StringComparison.Ordinal)),
                { FieldRef.FieldPath: "metadata.name" } => pod,
                { FieldRef.FieldPath: "status.podIP" } => podIp,
                { SecretKeyRef: not null } => Token,
                _ => throw new NotSupportedException($"The source of {variable.Name} is not supported."),
            };
        }

        return resolved;
    }

    /// <summary>The environment of one pod of the StatefulSet in <c>shop.yaml</c>.</summary>
    public static Dictionary<string, string> EnvironmentOfVoter(int pod)
    {
        var set = KubernetesYaml.LoadAllFromString(Text("deploy/kubernetes/shop.yaml"), strict: true).OfType<V1StatefulSet>().Single();
        return EnvironmentOf(set.Spec.Template.Spec.Containers.Single(), $"{set.Metadata.Name}-{pod}");
    }

    /// <summary>Three members whose lists are the same, and who have a name each.</summary>
    public static void AssertCluster(IReadOnlyCollection<FailoverOptions> members)
    {
        Assert.Equal(3, members.Select(member => member.Member).Distinct().Count());
        Assert.All(members, member => Assert.Equal(members.First().Members, member.Members));
        Assert.All(members, member => Assert.Contains(member.Member!, member.Members.Select(NameOf)));
    }

    private static string NameOf(KeyValuePair<string, string> entry) =>
        entry.Value.Split('=') is [var name, _] ? name : entry.Key;
}
