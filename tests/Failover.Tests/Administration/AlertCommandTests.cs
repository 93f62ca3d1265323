using Failover.Administration;

namespace Failover.Tests.Administration;

/// <summary>A program that cannot deliver alerts is detected at startup, with a useful reason.</summary>
public sealed class AlertCommandTests : IDisposable
{
    private static readonly Alert Alert = new("shop/test", Alert.Test, "shop", null, "n1", "a test");

    private readonly TempDirectory _folder = new();

    private static CancellationToken Cancelled => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("#!/bin/sh\r\nexit 0\r\n", true, "Windows line endings")]
    [InlineData("#!/bin/sh\nexit 0\n", false, "no execute permission")]
    [InlineData("#!/usr/bin/there-is-none\n", true, "'/usr/bin/there-is-none' does not exist")]
    [InlineData("exit 0\n", true, "such as #!/bin/sh")]
    [InlineData("\ufeff#!/bin/sh\nexit 0\n", true, "byte order mark")]
    public async Task A_script_that_cannot_be_started_reports_why(string text, bool isExecutable, string reason)
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Windows has no such scripts.");
        var command = new AlertCommand(Write(text, isExecutable));

        Assert.Contains(reason, (await command.CheckAsync(Cancelled))!.Text, StringComparison.Ordinal);
        var problem = await command.SendAsync(Alert, Cancelled);
        Assert.Contains(reason, problem!.Text, StringComparison.Ordinal);
        Assert.False(problem.IsTransient);
    }

    [Theory]
    [InlineData("/usr/local/bin/there-is-none", "the file does not exist")]
    [InlineData("~/page.sh", "'~'")]
    [InlineData("/bin/sh -c true", "Arguments are not supported")]
    [InlineData("/", "directory")]
    public async Task A_missing_path_reports_why(string command, string reason)
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "These are paths of Unix.");
        Assert.Contains(reason, (await new AlertCommand(command).CheckAsync(Cancelled))!.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_output_of_a_failing_program_is_reported()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "The program is a shell script.");
        var command = new AlertCommand(Write("#!/bin/sh\necho 'no key' >&2\nexit 3\n", isExecutable: true));

        Assert.Null(await command.CheckAsync(Cancelled));
        Assert.Equal("it exited with code 3: no key", (await command.SendAsync(Alert, Cancelled))!.Text);
    }

    [Fact]
    public async Task Output_without_a_line_break_is_read_in_parts()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "The program is a shell script.");
        await using var output = new StringWriter();
        var program = Write("#!/bin/sh\nprintf '%-16384s%s' sending 'no key' >&2\nexit 3\n", isExecutable: true);

        var problem = await new AlertCommand(program) { ErrorOutput = output }.SendAsync(Alert, Cancelled);

        Assert.Equal("it exited with code 3: no key", problem!.Text);
        Assert.Equal($"{"sending",-16_384}\nno key\n", output.ToString());
    }

    [Fact]
    public async Task A_program_on_the_PATH_or_in_the_application_directory_is_found()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "The programs are those of Unix.");
        var beside = Path.GetRelativePath(Path.GetDirectoryName(Environment.ProcessPath)!, Write("#!/bin/sh\n", isExecutable: true));
        foreach (var program in new[] { "true", beside })
        {
            Assert.Null(await new AlertCommand(program).CheckAsync(Cancelled));
            Assert.Null(await new AlertCommand(program).SendAsync(Alert, Cancelled));
        }
    }

    private string Write(string text, bool isExecutable)
    {
        var path = _folder.PathOf("page.sh");
        File.WriteAllText(path, text);
        if (isExecutable && !OperatingSystem.IsWindows())
        {
            File.SetUnixFileMode(path, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        }

        return path;
    }
}
