using System.Diagnostics.CodeAnalysis;

namespace Failover.Configuration;

/// <summary>A type that the application registered for an election.</summary>
/// <param name="Method">The builder's method that registered it.</param>
/// <param name="Type">The registered type.</param>
/// <param name="Election">The name of the election.</param>
internal sealed record ElectionUse(string Method, Type Type, string Election)
{
    /// <summary>The application's type. It differs from <see cref="Type"/> if an adapter runs a hosted service or a round.</summary>
    public Type Job { get; init; } = Type;

    /// <summary>Whether the type is a leader service that runs once for each partition of a set.</summary>
    public bool IsPartitioned { get; init; }

    /// <summary>The settings of an <see cref="ILeaderRound"/>, or null for any other type.</summary>
    public LoopSettings? Loop { get; init; }

    /// <summary>Whether the type requires an <see cref="ElectionKey"/>, which only a group's election has.</summary>
    public bool NeedsKey => Requires(typeof(ElectionKey));

    /// <summary>Whether the type requires a <see cref="PartitionInfo"/>, which only a set's election has.</summary>
    public bool NeedsPartition => Requires(typeof(PartitionInfo));

    /// <summary>The call as the application wrote it.</summary>
    public string Call => $"{Method}<{Job.Name}>(\"{Election}\")";

    [UnconditionalSuppressMessage("Trimming", "IL2075", Justification = "The builder's methods keep the type's public constructors.")]
    private bool Requires(Type dependency) => Job.GetConstructors() is [var constructor]
        && constructor.GetParameters().Any(parameter => parameter.ParameterType == dependency && !parameter.HasDefaultValue);
}
