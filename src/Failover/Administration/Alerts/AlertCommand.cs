using System.ComponentModel;
using System.Diagnostics;
using System.Text.Json;
using Failover.Shared;

namespace Failover.Administration;

/// <summary>Runs a program for each alert. No shell is involved, so the alert text is never interpreted.</summary>
internal sealed class AlertCommand(string program) : IAlertReceiver
{
    /// <summary>A longer line on stderr is forwarded as several, so that a program cannot exhaust this member's memory.</summary>
    private const int MaxLineLength = 16 * 1024;

    /// <summary>Limits the wait for stderr, which a child process may keep open after the program has exited.</summary>
    private static readonly TimeSpan ErrorOutputTimeout = TimeSpan.FromSeconds(1);

    public string Name => $"The command '{program}'";

    public string Kind => "command";

    /// <summary>Receives the program's stderr in place of the console. For tests.</summary>
    internal TextWriter? ErrorOutput { get; init; }

    public Task<AlertProblem?> CheckAsync(CancellationToken cancellationToken) =>
        Task.FromResult(CommandFile.FindProblem(program) is { } problem ? new AlertProblem(problem, IsTransient: false) : null);

    public async Task<AlertProblem?> SendAsync(Alert alert, CancellationToken cancellationToken)
    {
        try
        {
            using var process = Process.Start(
                new ProcessStartInfo(program, [alert.Text]) { RedirectStandardInput = true, RedirectStandardError = true })!;
            try
            {
                var errorLine = ReadLastErrorLineAsync(process.StandardError).IgnoreLateFailure();
                await WriteAsync(process, alert, cancellationToken).ConfigureAwait(false);
                await process.WaitForExitAsync(cancellationToken).ConfigureAwait(false);
                return process.ExitCode == 0
                    ? null
                    : new AlertProblem($"it exited with code {process.ExitCode}{await DescribeAsync(errorLine).ConfigureAwait(false)}");
            }
            catch (OperationCanceledException)
            {
                process.Kill(entireProcessTree: true);
                throw;
            }
        }
        catch (Win32Exception error)
        {
            return new AlertProblem(CommandFile.FindProblem(program) ?? error.Message, IsTransient: false);
        }
    }

    private static async Task WriteAsync(Process process, Alert alert, CancellationToken cancellationToken)
    {
        try
        {
            await JsonSerializer.SerializeAsync(process.StandardInput.BaseStream, alert, AlertJson.Default.Alert, cancellationToken)
                .ConfigureAwait(false);
            process.StandardInput.Close();
        }
        catch (IOException)
        {
            // The program is not required to read its standard input.
        }
    }

    /// <summary>Forwards the program's stderr until it closes, and returns the last non-blank line.</summary>
    private async Task<string?> ReadLastErrorLineAsync(StreamReader errors)
    {
        var lines = new LineReader(errors, MaxLineLength);
        string? last = null;
        while (await lines.ReadLineAsync(CancellationToken.None).ConfigureAwait(false) is { } line)
        {
            await (ErrorOutput ?? Console.Error).WriteLineAsync(line).ConfigureAwait(false);
            last = string.IsNullOrWhiteSpace(line) ? last : line;
        }

        return last;
    }

    private static async Task<string> DescribeAsync(Task<string?> errorLine)
    {
        await ((Task)errorLine).WaitAsync(ErrorOutputTimeout, TimeProvider.System).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return errorLine.IsCompletedSuccessfully && await errorLine.ConfigureAwait(false) is { } text
            ? $": {AlertProblem.Quote(text)}"
            : "";
    }
}
