using BenchmarkDotNet.Configs;
using BenchmarkDotNet.Jobs;
using BenchmarkDotNet.Running;
using BenchmarkDotNet.Toolchains.InProcess.Emit;
using Failover.Benchmarks.Calls;

// Measures the calls that an application makes for every request.
//   dotnet run -c Release --project tests/Benchmarks/Failover.Benchmarks.Calls
var here = Job.Default.WithToolchain(InProcessEmitToolchain.Instance);
BenchmarkRunner.Run<HeldBenchmark>(DefaultConfig.Instance.AddJob(here).WithArtifactsPath(Path.Combine(AppContext.BaseDirectory, "results")));
