namespace Failover;

/// <summary>Resolves this host's elections by name. Thread-safe.</summary>
public interface ILeaderElectionFactory
{
    /// <summary>The names of the elections that this host registered.</summary>
    IReadOnlyCollection<string> Names { get; }

    /// <summary>Returns the election with the specified name.</summary>
    /// <param name="name">A name that was passed to <c>AddElection</c>.</param>
    /// <exception cref="ArgumentException">No such election is registered. The message lists the registered elections.</exception>
    ILeaderElection Get(string name);
}
