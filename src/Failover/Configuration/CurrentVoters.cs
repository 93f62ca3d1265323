using System.Collections.Immutable;

namespace Failover.Configuration;

/// <summary>Holds this member's latest voter configuration. Thread-safe.</summary>
internal sealed class CurrentVoters(VoterConfiguration initial)
{
    private VoterConfiguration _value = initial;

    /// <summary>Read it once for each decision, because two reads may return different generations.</summary>
    public VoterConfiguration Value => Volatile.Read(ref _value);

    /// <summary>Replaces the configuration atomically. The function must be pure, because it may run more than once.</summary>
    public void Update(Func<VoterConfiguration, VoterConfiguration> change) => ImmutableInterlocked.Update(ref _value, change);
}
