using System.Runtime;
using Failover.Diagnostics;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Hosting.Tests.WarmUp;

public sealed class TieredCompilationPauseTests
{
    /// <summary>
    /// The runtime pauses for a method that is called for the first time, which it compiles on that thread. One test, since a process has these
    /// methods once.
    /// </summary>
    [Fact]
    public void Each_pause_calls_a_new_method_until_there_are_no_more()
    {
        var time = new FakeTimeProvider();
        var pause = new TieredCompilationPause(time);
        pause.Begin();
        Assert.False(Pauses(after: TieredCompilationPause.Duration));

        pause.Prepare();
        for (var use = 0; use < TieredCompilationPause.Count; use++)
        {
            Assert.True(Pauses(after: TieredCompilationPause.Duration));
            Assert.False(Pauses(after: TieredCompilationPause.Duration / 2));
        }

        Assert.False(Pauses(after: TieredCompilationPause.Duration));

        bool Pauses(TimeSpan after)
        {
            time.Advance(after);
            var before = JitInfo.GetCompiledMethodCount(currentThread: true);
            pause.Begin();
            return JitInfo.GetCompiledMethodCount(currentThread: true) > before;
        }
    }
}
