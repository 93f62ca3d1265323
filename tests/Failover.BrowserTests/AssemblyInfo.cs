using System.Runtime.Versioning;

// Each test runs a browser and a cluster of real processes. Parallel tests would disturb each other on a small machine.
[assembly: Xunit.v3.Parallelization(Mode = Xunit.Sdk.ParallelMode.None)]
[assembly: AssemblyFixture(typeof(Failover.BrowserTests.Support.Chromium))]

// The tests send POSIX signals to member processes.
[assembly: UnsupportedOSPlatform("windows")]
