namespace Failover;

/// <summary>Resolves this host's elections by name. Thread-safe.</summary>
public interface ILeaderElectionFactory
{
    /// <summary>The names of the elections that this host registered, without those of groups.</summary>
    IReadOnlyCollection<string> Names { get; }

    /// <summary>Returns the election with the specified name.</summary>
    /// <param name="name">
    /// A name that was passed to <c>AddElection</c>, or the <see cref="ElectionKey.Election"/> of a joined election.
    /// </param>
    /// <exception cref="ArgumentException">No such election is registered. The message lists the registered elections.</exception>
    ILeaderElection Get(string name);

    /// <summary>Returns the election with the specified name, or null if this host has neither registered nor joined it.</summary>
    /// <param name="name">The election's name.</param>
    ILeaderElection? Find(string name);
}
