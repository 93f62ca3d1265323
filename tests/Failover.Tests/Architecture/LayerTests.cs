using Failover.Fencing;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.Tests.Architecture;

/// <summary>Enforces the layers that docs/design/architecture.md describes.</summary>
public sealed class LayerTests
{
    /// <summary>From top to bottom.</summary>
    private static readonly string[] Layers =
    [
        "Hosting", "Administration", "Leaderships", "Driver", "Membership",
        "Leases", "Raft", "Fencing", "Storage", "Transport", "Configuration", "Diagnostics",
    ];

    /// <summary>Public types keep their released namespace. Those that are not listed here are options.</summary>
    private static readonly Dictionary<Type, string> PublicTypes = new()
    {
        [typeof(IFailoverBuilder)] = "Hosting",
        [typeof(FailoverBuilderExtensions)] = "Hosting",
        [typeof(FailoverServiceCollectionExtensions)] = "Hosting",
        [typeof(DataDirectoryException)] = "Storage",
    };

    private static readonly Type[] Types = typeof(FailoverOptions).Assembly.GetTypes();

    private static readonly (Type From, Type To)[] References =
        [.. Types.Where(type => LayerOf(type) is not null).SelectMany(from => CompiledReferences.Of(from).Select(to => (from, to)))];

    [Fact]
    public void Every_namespace_is_a_layer() =>
        Assert.Equal(Layers.Order(), Types.Select(LayerOf).OfType<string>().Distinct().Order());

    [Fact]
    public void A_layer_uses_only_the_layers_below_it() => Assert.Empty(
        from reference in References
        where LayerOf(reference.To) is not null
        where Array.IndexOf(Layers, LayerOf(reference.To)) < Array.IndexOf(Layers, LayerOf(reference.From))
        select $"{reference.From} uses {reference.To}");

    [Fact]
    public void Fencing_uses_no_layer_but_storage() => Assert.Equal(
        ["Fencing", "Storage"],
        References.Where(reference => LayerOf(reference.From) == "Fencing")
            .Select(reference => LayerOf(reference.To)).OfType<string>().Distinct().Order());

    [Fact]
    public void Other_layers_use_only_the_exception_of_fencing() => Assert.Equal(
        [typeof(StaleTermException)],
        References.Where(reference => LayerOf(reference.To) == "Fencing" && LayerOf(reference.From) != "Fencing")
            .Select(reference => reference.To).Distinct());

    [Fact]
    public void Only_the_Raft_layer_uses_DotNext() => Assert.Equal(
        ["Raft"],
        References.Where(reference => reference.To.Namespace?.StartsWith("DotNext", StringComparison.Ordinal) == true)
            .Select(reference => LayerOf(reference.From)).Distinct());

    /// <summary>Returns null for types of other assemblies, shared source files and generated helpers.</summary>
    private static string? LayerOf(Type type) => type switch
    {
        _ when type.Assembly != typeof(FailoverOptions).Assembly => null,
        { DeclaringType: { } outer } => LayerOf(outer),
        { IsPublic: true, Namespace: not "Failover.Fencing" } => PublicTypes.GetValueOrDefault(type, "Configuration"),
        _ => type.Namespace?.Split('.') is ["Failover", not "Shared" and var layer, ..] ? layer : null,
    };
}
