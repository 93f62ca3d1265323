// Members mostly wait: for the disk, for each other, and for time-outs.
[assembly: Xunit.v3.Parallelization(Mode = Xunit.Sdk.ParallelMode.All, MaxThreads = 6)]
