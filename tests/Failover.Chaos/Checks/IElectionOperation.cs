namespace Failover.Chaos.Checks;

/// <summary>An operation that takes effect at one instant between its invocation and its response.</summary>
internal interface IElectionOperation
{
    /// <summary>The state that the operation reads or changes. Operations on other state are independent of it.</summary>
    string About { get; }

    /// <summary>The invocation time, or 0 if it is unknown.</summary>
    long InvokedNanoseconds { get; }

    /// <summary>When the response arrived or the effect was observed.</summary>
    long ReturnedNanoseconds { get; }

    /// <summary>Returns the next state, or null if the operation is impossible in this state.</summary>
    ElectionModel? ApplyTo(ElectionModel state);
}
