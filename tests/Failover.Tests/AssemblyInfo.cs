// Members mostly wait for the disk, for each other, and for timeouts.
[assembly: Xunit.v3.Parallelization(Mode = Xunit.Sdk.ParallelMode.All, MaxThreads = 6)]

[assembly: RaftLogReport]
