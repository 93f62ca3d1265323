using Failover.Cli.Output;

namespace Failover.Cli.Tests.Output;

/// <summary>Piping the output to programs that exit early, such as <c>grep -q</c> and <c>head</c>.</summary>
public sealed class PipeTests
{
    [Theory]
    [InlineData("status", 0)]
    [InlineData("status --check", 5)]
    [InlineData("--help", 0)]
    public async Task A_closed_pipe_does_not_change_the_exit_code(string arguments, int expected)
    {
        await using var member = await FakeMember.StartAsync(new FakeCluster { Election = FakeCluster.Vacant() });

        // The reader has closed the pipe before anything is written.
        var (exitCode, output) = await ToolProcess.RunAsync(
            $"failover {arguments} 2>/dev/null > >(exec 0<&-); echo $?", ("FAILOVER_SERVERS", member.Url));

        Assert.Equal(0, exitCode);
        Assert.Equal($"{expected}\n", output);
    }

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
        Assert.Equal(10_000 * 34, pipe.Length);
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
