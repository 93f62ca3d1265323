using System.Collections.Immutable;
using Failover.Elections;

namespace Failover.Coordination.Operators;

/// <summary>The address probes of pending membership changes. A result serves only the command that requested it.</summary>
internal sealed class AddressProbes(TermContext context)
{
    private readonly List<Round> _rounds = [];

    /// <summary>Returns the findings for a command by member, or null while the probes run. The first call starts them.</summary>
    public IReadOnlyDictionary<string, AddressFinding>? Find(
        string key,
        ImmutableSortedDictionary<string, string> addresses,
        ImmutableArray<string> members,
        (string Member, IReadOnlyList<Voter> Voters)? newcomer)
    {
        var round = _rounds.Find(round =>
            round.Key == key && round.Request.Addresses.SequenceEqual(addresses) && round.Request.Members.SequenceEqual(members));
        if (round is null)
        {
            round = new Round(key, new CoordinatorOutput.ProbeAddresses(context.NextId(), addresses, members) { Newcomer = newcomer });
            _rounds.Add(round);
            context.Output(round.Request);
        }

        return round.Findings;
    }

    public bool IsRunning(string key) => _rounds.Exists(round => round.Key == key && round.Findings is null);

    /// <summary>Stores the findings. Returns false if no command waits for them any more.</summary>
    public bool Complete(long id, IReadOnlyDictionary<string, AddressFinding> findings)
    {
        if (_rounds.Find(round => round.Request.Id == id) is not { } round)
        {
            return false;
        }

        round.Findings = findings;
        return true;
    }

    public void Forget(string key) => _rounds.RemoveAll(round => round.Key == key);

    private sealed record Round(string Key, CoordinatorOutput.ProbeAddresses Request)
    {
        public IReadOnlyDictionary<string, AddressFinding>? Findings { get; set; }
    }
}
