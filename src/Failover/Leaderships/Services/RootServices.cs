namespace Failover.Leaderships;

/// <summary>A singleton that identifies the container's root scope.</summary>
internal sealed class RootServices(IServiceProvider root)
{
    public bool IsRoot(IServiceProvider provider) => ReferenceEquals(provider, root);
}
