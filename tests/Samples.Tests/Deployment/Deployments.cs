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
    /// <summary>The operator's token. Every other key of a Secret has its own value.</summary>
    public const string Token = "00112233445566778899aabbccddeeff";

    public const string TrustNetwork = "Failover__TrustNetwork";

    public static string Text(string path) => File.ReadAllText(Path.Combine(AppContext.BaseDirectory, path));

    /// <summary>The options that a member has with these environment variables.</summary>
    /// <exception cref="OptionsValidationException">A member would refuse to start with them.</exception>
    public static FailoverOptions OptionsOf(IEnumerable<KeyValuePair<string, string>> environment)
    {
        var settings = environment.Select(variable =>
            KeyValuePair.Create(variable.Key.Replace("__", ConfigurationPath.KeyDelimiter, StringComparison.Ordinal), (string?)variable.Value));
        var name = environment.FirstOrDefault(variable => variable.Key is "DOTNET_ENVIRONMENT" or "ASPNETCORE_ENVIRONMENT").Value;
        var builder = Host.CreateEmptyApplicationBuilder(new() { EnvironmentName = name ?? Environments.Production });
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
                { FieldRef.FieldPath: "metadata.namespace" } => "sales",
                { FieldRef.FieldPath: "status.podIP" } => podIp,
                { SecretKeyRef.Key: "admin" } => Token,
                { SecretKeyRef.Key: { } key } => $"{key}-{Token}",
                _ => throw new NotSupportedException($"The source of {variable.Name} is not supported."),
            };
        }

        return resolved;
    }

    /// <summary>The environment of one pod of the StatefulSet in <c>shop.yaml</c>, with <c>TrustNetwork</c>.</summary>
    public static Dictionary<string, string> EnvironmentOfVoter(int pod) =>
        EnvironmentOf(PodOf("shop.yaml", uncomment: TrustNetwork).Containers.Single(), $"shop-{pod}");

    /// <summary>The variables of a systemd unit and <c>member.env</c>, in which an operator may have uncommented one line.</summary>
    public static Dictionary<string, string> EnvironmentOfUnit(string unit, string? uncomment = null)
    {
        const string directive = "Environment=";
        var own = Text($"deploy/systemd/{unit}").Split('\n')
            .Where(line => line.StartsWith(directive, StringComparison.Ordinal))
            .Select(line => line[directive.Length..].Replace("%S", "/var/lib", StringComparison.Ordinal));
        var file = Text("deploy/systemd/member.env").Split('\n')
            .Select(line => line.StartsWith($"#{uncomment}=", StringComparison.Ordinal) ? line[1..] : line)
            .Where(line => line.Contains('=', StringComparison.Ordinal) && !line.StartsWith('#'));
        return own.Concat(file).Select(line => line.Split('=', 2)).ToDictionary(parts => parts[0], parts => parts[1]);
    }

    /// <summary>The objects of a manifest, in which an operator may have uncommented the variables whose names have a prefix.</summary>
    public static List<object> ObjectsOf(string manifest, string? uncomment = null)
    {
        var text = Text($"deploy/kubernetes/{manifest}");
        if (uncomment is not null)
        {
            text = text.Replace($"#- {{ name: {uncomment}", $"- {{ name: {uncomment}", StringComparison.Ordinal);
        }

        return KubernetesYaml.LoadAllFromString(text, strict: true);
    }

    /// <summary>The pod template of a manifest's StatefulSet or Deployment.</summary>
    public static V1PodSpec PodOf(string manifest, string? uncomment = null)
    {
        var objects = ObjectsOf(manifest, uncomment);
        return objects.OfType<V1StatefulSet>().SingleOrDefault()?.Spec.Template.Spec
            ?? objects.OfType<V1Deployment>().Single().Spec.Template.Spec;
    }

    /// <summary>Three members whose lists are the same, and who have a name each.</summary>
    public static void AssertCluster(IReadOnlyCollection<FailoverOptions> members)
    {
        Assert.Equal(3, members.Select(member => member.Member).Distinct().Count());
        Assert.All(members, member => Assert.Equal(members.First().Members, member.Members));
        Assert.All(members, member => Assert.Contains(member.Member!, member.Members.SelectMany(NamesOf)));
    }

    private static IEnumerable<string> NamesOf(KeyValuePair<string, string> entry) =>
        entry.Value.Split(',').Select(voter => voter.Split('=') is [var name, _] ? name : entry.Key);
}
