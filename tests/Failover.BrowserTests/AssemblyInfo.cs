// Each test runs a browser and a cluster of real processes. Parallel tests would disturb each other on a small machine.
[assembly: Xunit.v3.Parallelization(Mode = Xunit.Sdk.ParallelMode.None)]
[assembly: AssemblyFixture(typeof(Failover.BrowserTests.Support.Chromium))]
