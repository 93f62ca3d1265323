namespace Failover.TestSupport;

/// <summary>A test attribute that <see cref="OptInDiscoverer"/> handles.</summary>
internal interface IOptInTest
{
    /// <summary>Whether the environment enables the test.</summary>
    bool IsRequested { get; }
}
