using System.Runtime.InteropServices;
using Failover.Cli.Output;

namespace Failover.Cli.Tests.Output;

/// <summary>Piping the output to programs that exit early, such as <c>grep -q</c> and <c>head</c>.</summary>
public sealed class PipeTests : ProcessTests
{
    [Theory]
    [InlineData("status --timeout 1m", 0)]
    [InlineData("status --check --timeout 1m", 5)]
    [InlineData("--help", 0)]
    public async Task A_closed_pipe_does_not_change_the_exit_code(string arguments, int expected)
    {
        await using var member = await FakeMember.StartAsync(new FakeCluster { Election = FakeCluster.Vacant() });

        // The reader has closed the pipe before anything is written.
        using var tool = ToolProcess.Start([.. ToolProcess.Cli, .. arguments.Split(' ')], directory: null, ("FAILOVER_SERVERS", member.Url));
        tool.StandardOutput.Close();
        await tool.WaitForExitAsync(TestContext.Current.CancellationToken).SoonAsync();

        Assert.Equal(expected, tool.ExitCode);
    }

    /// <summary>
    /// EPIPE is 32 in Linux's errno-base.h and XNU's bsd/sys/errno.h. Windows' System Error Codes list ERROR_BROKEN_PIPE as 109,
    /// ERROR_NO_DATA as 232, ERROR_PIPE_NOT_CONNECTED as 233 and ERROR_SHARING_VIOLATION as 32.
    /// </summary>
    [Theory]
    [InlineData("LINUX", 32u, true)]
    [InlineData("OSX", 32u, true)]
    [InlineData("OSX", 28u, false)]
    [InlineData("WINDOWS", 0x8007_0000 + 109, true)]
    [InlineData("WINDOWS", 0x8007_0000 + 232, true)]
    [InlineData("WINDOWS", 0x8007_0000 + 233, true)]
    [InlineData("WINDOWS", 0x8007_0000 + 32, false)]
    public void A_closed_pipe_is_recognized_by_the_platforms_error(string platform, uint result, bool isClosed) =>
        Assert.Equal(isClosed, PipedOutput.IsBrokenPipe(unchecked((int)result), OSPlatform.Create(platform)));

    [Fact]
    public void Output_is_written_in_one_piece()
    {
        using var pipe = new CountingStream();
        using var output = new PipedOutput(pipe);

        for (var line = 0; line < 10_000; line++)
        {
            output.WriteLine("dispatcher: n1 leads in term 5 ü");
            output.Flush();
        }

        Assert.Equal(0, pipe.Writes);
        Assert.True(output.TryFlush());
        Assert.Equal(1, pipe.Writes);
        Assert.Equal(10_000 * (33 + Environment.NewLine.Length), pipe.Length);
    }

    private sealed class CountingStream : MemoryStream
    {
        public int Writes { get; private set; }

        public override void Write(byte[] buffer, int offset, int count)
        {
            Writes++;
            base.Write(buffer, offset, count);
        }
    }
}
