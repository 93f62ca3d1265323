namespace Failover.Simulation.Model;

/// <summary>How an application passes its keys to the library.</summary>
internal enum KeyList
{
    /// <summary>It joins and leaves single keys.</summary>
    None,

    /// <summary>It lists the keys of its member.</summary>
    Own,

    /// <summary>It lists the keys of the whole group.</summary>
    Complete,
}
