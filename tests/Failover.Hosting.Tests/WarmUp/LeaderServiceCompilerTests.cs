using System.Runtime;
using Microsoft.Extensions.Hosting;

namespace Failover.Hosting.Tests.WarmUp;

public sealed class LeaderServiceCompilerTests
{
    private static bool HasRun;

    [Fact]
    public async Task A_service_begins_with_less_to_compile_than_its_twin()
    {
        // The first pays for what all have in common.
        await CountCompiledAsync(new Job<int>());
        LeaderServiceCompiler.Compile(typeof(Compiled));

        var (compiled, twin) = (await CountCompiledAsync(new Compiled()), await CountCompiledAsync(new Twin()));

        // ExecuteAsync, its body, and what starts its state machine. In a Debug build all state machines share the last.
        Assert.InRange(twin - compiled, 2, 3);
    }

    /// <summary>This member does not lead.</summary>
    [Fact]
    public void None_of_its_code_runs()
    {
        LeaderServiceCompiler.Compile(typeof(Watched));

        Assert.False(HasRun);
    }

    [Theory]
    [InlineData(typeof(LeaderService))]
    [InlineData(typeof(IHostedService))]
    [InlineData(typeof(Job<string>))]
    [InlineData(typeof(Derived))]
    public void Any_type_that_can_be_registered_is_taken(Type service) => Assert.Null(Record.Exception(() => LeaderServiceCompiler.Compile(service)));

    private static async Task<long> CountCompiledAsync(LeaderService service)
    {
        var before = JitInfo.GetCompiledMethodCount(currentThread: true);
        var run = service.ExecuteAsync(null!, CancellationToken.None);
        var count = JitInfo.GetCompiledMethodCount(currentThread: true) - before;
        await run;
        return count;
    }

    private class Job<T> : LeaderService
    {
        protected internal override async Task ExecuteAsync(Leadership leadership, CancellationToken lost) => await Task.CompletedTask;
    }

    private sealed class Derived : Job<long>;

    private sealed class Compiled : LeaderService
    {
        protected internal override async Task ExecuteAsync(Leadership leadership, CancellationToken lost) => await Task.CompletedTask;
    }

    private sealed class Twin : LeaderService
    {
        protected internal override async Task ExecuteAsync(Leadership leadership, CancellationToken lost) => await Task.CompletedTask;
    }

    private sealed class Watched : BackgroundService
    {
        private static readonly Task Work = Run();

        public Watched() => _ = Run();

        protected override async Task ExecuteAsync(CancellationToken stoppingToken) => await Work;

        private static Task Run()
        {
            HasRun = true;
            return Task.CompletedTask;
        }
    }
}
