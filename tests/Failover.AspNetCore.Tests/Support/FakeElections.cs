using Failover.Testing;

namespace Failover.AspNetCore.Tests.Support;

/// <summary>The one election that a host registered.</summary>
internal sealed class FakeElections : ILeaderElectionFactory
{
    public FakeElection Orders { get; } = new(Samples.Election);

    public IReadOnlyCollection<string> Names => [Samples.Election];

    public ILeaderElection Get(string name) => name == Samples.Election ? Orders : throw new ArgumentException(name, nameof(name));

    public ILeaderElection? Find(string name) => name == Samples.Election ? Orders : null;

    /// <summary>Makes another member the leader of <see cref="Orders"/> in the given term.</summary>
    public void ElectOther(long term, string member, string? address)
    {
        while (Orders.Current.Term < term)
        {
            Orders.ElectOther(member, address);
        }
    }
}
