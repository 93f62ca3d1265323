namespace Failover.TestSupport;

/// <summary>A test attribute that <see cref="OptInDiscoverer"/> handles.</summary>
internal interface IOptInTest
{
    /// <summary>The environment variable that enables the test.</summary>
    string Variable { get; }
}
