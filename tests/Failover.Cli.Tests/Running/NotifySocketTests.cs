using System.Diagnostics;
using System.Net.Sockets;
using System.Text;
using Failover.Testing;

namespace Failover.Cli.Tests.Running;

/// <summary>A supervisor that is itself a systemd service, such as Nomad, can leak <c>NOTIFY_SOCKET</c> to the CLI.</summary>
public sealed class NotifySocketTests : ProcessTests
{
    private const string Program = "trap ': >terminated; exit' TERM; : >started; while :; do sleep 0.1; done";

    private readonly TempDirectory _folder = new();
    private readonly ReservedPort _port = new();
    private readonly string _socketName = $"failover-{Guid.NewGuid():N}";

    private string[] Voter => ["--member=n1", $"--members=n1=127.0.0.1:{_port.Number}", "--data=data", "--Failover:WarmUp=false"];

    protected override void CleanUp()
    {
        _port.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task SIGINT_stops_the_program_gracefully_despite_an_inherited_socket()
    {
        Requires.Linux("systemd's notifications");
        using var socket = Listen();
        var wrapper = Start(mainProcess: "1", ["run", "jobs", .. Voter, RunCluster.LongLease, "--", "sh", "-c", Program]);
        var exit = ToolProcess.FinishAsync(wrapper);
        await Eventually.TrueAsync(() => File.Exists(_folder.PathOf("started")));

        Signals.Send(wrapper.Id, Signals.Interrupt);

        Assert.Equal(0, (await exit).ExitCode);
        Assert.True(File.Exists(_folder.PathOf("terminated")));
        Assert.Equal(0, socket.Available);
    }

    [Fact]
    public async Task The_main_process_of_a_unit_reports_readiness()
    {
        Requires.Linux("systemd's notifications");
        using var socket = Listen();
        var voter = Start(mainProcess: "$$", ["serve", .. Voter, "--http=http://127.0.0.1:0"]);
        var exit = ToolProcess.FinishAsync(voter);

        var message = new byte[100];
        var length = await socket.ReceiveAsync(message, TestContext.Current.CancellationToken).AsTask().SoonAsync();
        Signals.Send(voter.Id, Signals.Terminate);

        Assert.Equal("READY=1", Encoding.ASCII.GetString(message, 0, length));
        Assert.Equal(0, (await exit).ExitCode);
    }

    private Socket Listen()
    {
        var socket = new Socket(AddressFamily.Unix, SocketType.Dgram, ProtocolType.Unspecified);
        socket.Bind(new UnixDomainSocketEndPoint($"\0{_socketName}"));
        return socket;
    }

    /// <summary>Resets the signals, because the tests may run in the background.</summary>
    private Process Start(string mainProcess, string[] arguments) => ToolProcess.Start(
        ["sh", "-c", $"exec env --default-signal SYSTEMD_EXEC_PID={mainProcess} \"$@\"", "sh", .. ToolProcess.Cli, .. arguments],
        _folder.FullName,
        ("NOTIFY_SOCKET", $"@{_socketName}"));
}
