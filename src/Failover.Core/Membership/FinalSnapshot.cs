using System.Buffers;
using Failover.Elections;

namespace Failover.Membership;

/// <summary>The encoded initial state of a voter set and its last entry, with which each of the voters opens its log.</summary>
internal sealed record FinalSnapshot(VoterList Voters, long Index, long RaftTerm, ReadOnlySequence<byte> State)
{
    private ReadOnlySequence<byte>? _state = State;

    /// <exception cref="InvalidOperationException">The state has been released.</exception>
    public ReadOnlySequence<byte> State => _state ?? throw new InvalidOperationException("The encoded state has been released.");

    /// <summary>Whether the state replaces a history that this member bootstrapped by mistake.</summary>
    public bool IsOtherHistory { get; init; }

    /// <summary>Lets the GC collect the encoded state, although a queue or a pending call still refers to this object.</summary>
    public void Release() => _state = null;
}
