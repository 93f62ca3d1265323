using Microsoft.Extensions.DependencyInjection;

namespace Failover.Hosting;

/// <summary>
/// Registers an <see cref="ILeaderElection"/> under each election's name, for containers such as Lamar that do not support
/// <see cref="KeyedService.AnyKey"/>. Unlike <c>TryAddKeyedSingleton</c>, it does not scan all services for each of thousands of names.
/// </summary>
internal sealed class KeyedElectionRegistrar(IServiceCollection services)
{
    private readonly HashSet<object> _registered = [];
    private int _examined;

    /// <summary>Registers the name, unless the application has registered its own service for it, such as a fake.</summary>
    public void Add(string name)
    {
        for (; _examined < services.Count; _examined++)
        {
            if (services[_examined] is { ServiceKey: { } key } service && service.ServiceType == typeof(ILeaderElection))
            {
                _registered.Add(key);
            }
        }

        if (_registered.Add(name))
        {
            services.AddKeyedSingleton(name, FailoverServices.FindElection);
            MoveUnkeyedToEnd();
        }
    }

    /// <summary>Without a key, Lamar resolves the last registration even if it is keyed, which would be an arbitrary election.</summary>
    private void MoveUnkeyedToEnd()
    {
        for (var index = services.Count - 1; index >= 0; index--)
        {
            if (services[index] is { IsKeyedService: false } unkeyed && unkeyed.ServiceType == typeof(ILeaderElection))
            {
                services.RemoveAt(index);
                services.Add(unkeyed);
                return;
            }
        }
    }
}
