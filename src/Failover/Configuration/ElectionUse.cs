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

    /// <summary>The call as the application wrote it.</summary>
    public string Call => $"{Method}<{Job.Name}>(\"{Election}\")";
}
