using Failover.Cli.Serving;

namespace Failover.Cli.Tests.Commands;

public sealed class WindowsServiceErrorsTests
{
    [Fact]
    public void An_event_log_that_throws_does_not_replace_the_error()
    {
        using var log = new LogRecorder();
        log.Logged += _ => throw new IOException("The event log is full.");

        WindowsServiceErrors.Report(log, "the port is in use");

        Assert.Equal("failover serve cannot run: the port is in use", Assert.Single(log.Of(2500)));
    }
}
