namespace Failover.Hosting;

/// <summary>A type that the application registered for an election.</summary>
/// <param name="Method">The builder's method that registered it.</param>
/// <param name="Type">The registered type.</param>
/// <param name="Election">The name of the election.</param>
internal sealed record ElectionUse(string Method, Type Type, string Election)
{
    /// <summary>The application's type, even if <see cref="HostedLeaderService{TService}"/> wraps it.</summary>
    public Type Job => IsHosted ? Type.GenericTypeArguments[0] : Type;

    /// <summary>The call as the application wrote it.</summary>
    public string Call => $"{(IsHosted ? nameof(FailoverBuilderExtensions.AddLeaderHostedService) : Method)}<{Job.Name}>(\"{Election}\")";

    private bool IsHosted => Type.IsGenericType && Type.GetGenericTypeDefinition() == typeof(HostedLeaderService<>);
}
