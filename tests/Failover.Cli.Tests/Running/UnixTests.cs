using System.Diagnostics;
using System.Globalization;
using System.Runtime.InteropServices;
using Failover.Cli.Running;
using Failover.Testing;

namespace Failover.Cli.Tests.Running;

/// <summary>Signals and process groups.</summary>
public sealed class UnixTests : ProcessTests
{
    private readonly TempDirectory _folder = new();

    protected override void CleanUp() => _folder.Dispose();

    /// <summary>The numbers are from signal(7) for x86 and Arm, and from bsd/sys/signal.h in Apple's XNU.</summary>
    [Theory]
    [InlineData("LINUX", 19, 18, 17, new[] { 10, 12 })]
    [InlineData("OSX", 17, 19, 20, new[] { 31 })]
    public void Signals_have_the_platforms_numbers(string platform, int stop, int resume, int child, int[] forwarded)
    {
        var signals = UnixSignals.Of(OSPlatform.Create(platform));

        Assert.Equal((stop, resume, child), (signals.Stop, signals.Continue, signals.Child));
        Assert.Equal(forwarded, signals.Forwarded);
    }

    [Fact]
    public async Task A_program_and_its_group_are_signalled_and_awaited_even_if_no_process_is_listed()
    {
        Requires.Unix("signals");
        var ready = _folder.PathOf("ready");
        var script = $"(trap '' TERM; : >'{ready}'; exec sleep 120) >/dev/null 2>&1 & wait";
        using var unused = File.OpenHandle("/dev/null");
        var program = UnixProcess.Spawn(["/bin/sh", "-c", script], [$"PATH={Environment.GetEnvironmentVariable("PATH")}"], (int)unused.DangerousGetHandle());
        var exit = Task.Factory.StartNew(
            () => UnixProcess.Wait(program), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        var session = new UnixSession(GetSid(0), listProcesses: () => []);
        session.Track(program);
        try
        {
            await Eventually.TrueAsync(() => File.Exists(ready));
            Assert.False(session.IsEmpty);

            session.Terminate();

            Assert.Equal(143, (await exit.SoonAsync()).Code);
            Assert.False(session.IsEmpty, "The program's child ignores SIGTERM.");
        }
        finally
        {
            UnixSignals.Send(-program, UnixSignals.Kill);
        }
    }

    [Fact]
    public async Task Hidden_processes_are_reported_at_startup()
    {
        // The mount is private to the new namespace. Root sees all processes only with its capabilities and in group 0.
        string[] hidden =
        [
            "/usr/bin/unshare", "--mount", "--propagation=private", "sh", "-c",
            "mount -t proc -o hidepid=2 proc /proc && exec setpriv --regid=65534 --clear-groups --bounding-set=-all \"$@\"", "sh",
        ];
        Assert.SkipUnless(
            OperatingSystem.IsLinux() && File.Exists(hidden[0]) && (await ToolProcess.FinishAsync(Start([.. hidden, "true"]))).ExitCode == 0,
            "Mounting /proc needs Linux, util-linux and root.");
        using var port = new ReservedPort();

        var (exitCode, _, log) = await ToolProcess.FinishAsync(Start([.. hidden, .. Wrapper(port, "exit 7")]));

        Assert.True(exitCode == 7, log);
        Assert.Contains("Some processes are hidden from this user", log, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("trap '' CHLD", "exit 7", 7)]
    [InlineData(":", "kill -PIPE $$", 141)]
    public async Task The_exit_code_does_not_depend_on_ignored_signals(string parent, string program, int expected)
    {
        ToolProcess.SkipWithoutBash();
        using var port = new ReservedPort();

        var (exitCode, _, log) = await ToolProcess.FinishAsync(
            Start(["/bin/bash", "-c", $"{parent}; exec \"$@\"", "bash", .. Wrapper(port, program)]));

        Assert.True(exitCode == expected, log);
    }

    [Fact]
    public async Task User_signals_reach_the_program_but_not_its_children()
    {
        Requires.Unix("signals");
        var signals = UnixSignals.Current.Forwarded;
        var script = $"sleep 120 & trap 'echo received' {string.Join(' ', signals)}; echo $PPID; " +
            $"for _ in {string.Join(' ', signals)}; do until [ -e next ]; do sleep 0.02; done; rm next; done; kill $!; wait $!";
        using var port = new ReservedPort();
        var wrapper = Start(Wrapper(port, script));
        try
        {
            var guardian = int.Parse((await ReadLineAsync())!, CultureInfo.InvariantCulture);
            foreach (var signal in signals)
            {
                // A service manager may signal all processes of a unit.
                Signals.Send(guardian, signal);
                Signals.Send(wrapper.Id, signal);
                Assert.Equal("received", await ReadLineAsync());
                await File.WriteAllTextAsync(_folder.PathOf("next"), "", TestContext.Current.CancellationToken);
                await Eventually.TrueAsync(() => !File.Exists(_folder.PathOf("next")));
            }
        }
        catch
        {
            wrapper.Kill(entireProcessTree: true);
            throw;
        }

        // The child lived until the program's SIGTERM.
        Assert.Equal(143, (await ToolProcess.FinishAsync(wrapper)).ExitCode);

        Task<string?> ReadLineAsync() => wrapper.StandardOutput.ReadLineAsync(TestContext.Current.CancellationToken).SoonAsync();
    }

    private static string[] Wrapper(ReservedPort port, string script) => [.. RunTests.OnlyVoter(port), "--", "sh", "-c", script];

    private Process Start(string[] command) => ToolProcess.Start(command, _folder.FullName);

    [DllImport("libc", EntryPoint = "getsid")]
    private static extern int GetSid(int process);
}
