// Members mostly wait: for the disk, for each other, and for timeouts. The tests of one class run one after the other.
[assembly: Xunit.v3.Parallelization(Mode = Xunit.Sdk.ParallelMode.Collections, MaxThreads = 4)]

[assembly: RaftLogReport]
