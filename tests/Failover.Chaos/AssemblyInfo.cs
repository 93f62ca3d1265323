// Each test runs a cluster of real processes. Parallel tests would disturb each other on a small machine.
[assembly: Xunit.v3.Parallelization(Mode = Xunit.Sdk.ParallelMode.None)]

// Faults use signals, namespaces and mounts. On Windows, the program reports an error and the tests are skipped.
[assembly: System.Runtime.Versioning.UnsupportedOSPlatform("windows")]
