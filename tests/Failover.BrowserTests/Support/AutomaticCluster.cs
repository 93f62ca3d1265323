namespace Failover.BrowserTests.Support;

/// <summary>A cluster with automatic promotion.</summary>
[CollectionDefinition]
public sealed class AutomaticCluster : SharedCluster, ICollectionFixture<AutomaticCluster>;
