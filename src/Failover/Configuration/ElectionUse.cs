using System.Diagnostics.CodeAnalysis;

namespace Failover.Configuration;

/// <summary>A type that the application registered for an election.</summary>
/// <param name="Method">The builder's method that registered it.</param>
/// <param name="Type">The registered type.</param>
/// <param name="Election">The name of the election.</param>
internal sealed record ElectionUse(string Method, Type Type, string Election)
{
    /// <summary>The application's type, which differs from <see cref="Type"/> if an adapter wraps a hosted service.</summary>
    public Type Job { get; init; } = Type;

    /// <summary>Whether the type is a leader service that runs once for each partition of a set.</summary>
    public bool IsPartitioned { get; init; }

    /// <summary>Whether the type requires an <see cref="ElectionKey"/>, which only a group's election has.</summary>
    [UnconditionalSuppressMessage("Trimming", "IL2075", Justification = "The builder's methods keep the type's public constructors.")]
    public bool NeedsKey => Job.GetConstructors() is [var constructor]
        && constructor.GetParameters().Any(parameter => parameter.ParameterType == typeof(ElectionKey) && !parameter.HasDefaultValue);

    /// <summary>The call as the application wrote it.</summary>
    public string Call => $"{Method}<{Job.Name}>(\"{Election}\")";
}
