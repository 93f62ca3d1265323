using Failover.Driver;

namespace Failover.Hosting;

/// <summary>Starts and stops a member's port, log and driver in the right order.</summary>
internal interface IMemberRuntime : IAsyncDisposable
{
    MemberDriver Driver { get; }

    /// <summary>Opens the port and joins the cluster, without waiting for other members.</summary>
    Task StartAsync(CancellationToken cancellationToken);

    /// <summary>Closes everything but the listener.</summary>
    Task CloseAsync();
}
