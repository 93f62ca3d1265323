using System.Collections.Concurrent;
using System.Reflection;
using Xunit.v3;

namespace Failover.TestSupport;

/// <summary>Fails a test in which a Raft log did not close, and prints what the Raft members of a failed test have logged.</summary>
/// <remarks>
/// A cluster's disposal can do neither: the test has no result yet, and an exception would replace the one that is ending the test.
/// </remarks>
[AttributeUsage(AttributeTargets.Assembly)]
internal sealed class RaftLogReportAttribute : BeforeAfterTestAttribute
{
    private const int CloseTimedOut = 4004;
    private const int CloseFailed = 4005;

    private static readonly ConcurrentDictionary<string, ConcurrentQueue<MemberRun>> RunsByTest = new();

    /// <summary>Returns the logger for one run of a member of the current test.</summary>
    public static LogRecorder CreateLogger(string member)
    {
        var logger = new LogRecorder();
        RunsByTest.GetOrAdd(TestContext.Current.Test!.UniqueID, _ => []).Enqueue(new MemberRun(member, logger));
        return logger;
    }

    public override void After(MethodInfo methodUnderTest, IXunitTest test)
    {
        if (!RunsByTest.TryRemove(test.UniqueID, out var runs))
        {
            return;
        }

        string[] problems =
        [
            .. from run in runs
               from message in run.Logger.Of(CloseTimedOut).Concat(run.Logger.Of(CloseFailed))
               select $"{run.Member}: {message}",
        ];
        if (problems.Length > 0 || TestContext.Current.TestState?.Result == TestResult.Failed)
        {
            Print(runs, TestContext.Current.TestOutputHelper!);
        }

        Assert.True(problems.Length == 0, string.Join('\n', problems));
    }

    private static void Print(IEnumerable<MemberRun> runs, ITestOutputHelper output)
    {
        var lines =
            from run in runs
            from entry in run.Logger.Collector.GetSnapshot()
            orderby entry.Timestamp
            select $"{entry.Timestamp:HH:mm:ss.fff} {run.Member} {entry.Id.Id} {LogRecorder.TextOf(entry)}";
        output.WriteLine(string.Join(Environment.NewLine, lines));
    }

    private sealed record MemberRun(string Member, LogRecorder Logger);
}
