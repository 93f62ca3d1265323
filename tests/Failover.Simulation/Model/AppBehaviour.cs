namespace Failover.Simulation.Model;

/// <summary>How an application responds to a request to release a leadership.</summary>
internal enum AppBehaviour
{
    Prompt,
    Slow,
    Never,

    /// <summary>Its leader service throws soon after it starts.</summary>
    Throwing,
}
