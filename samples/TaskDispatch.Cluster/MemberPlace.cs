using System.Net.Sockets;
using Failover.Testing;

namespace TaskDispatch.Cluster;

/// <summary>The addresses and environment of a member.</summary>
/// <param name="ClusterAddress">The address that other members connect to, as <c>host:port</c>.</param>
/// <param name="HttpAddress">The HTTP base address for workers and clients.</param>
public sealed record MemberPlace(string ClusterAddress, string HttpAddress)
{
    /// <summary>The environment in which the process is started.</summary>
    public ProcessSurroundings Surroundings { get; init; } = new();

    /// <summary>The data directory. Default: a subdirectory of the cluster's directory.</summary>
    public string? DataDirectory { get; init; }

    /// <summary>A custom way to connect to the member's HTTP address, or null for a plain TCP connection.</summary>
    public Func<SocketsHttpConnectionContext, CancellationToken, ValueTask<Socket>>? Connect { get; init; }
}
