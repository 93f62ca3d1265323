using Microsoft.Win32.SafeHandles;

namespace Failover.Cli;

/// <summary>All that the tool knows of the world around it, so that a test can be that world.</summary>
internal sealed record CliHost
{
    private const int StandardOutput = 1;
    private const int UsualWidth = 120;
    private const int LeastWidth = 40;

    public required TextWriter Out { get; init; }

    /// <summary>Passes on what was printed so far. False: whoever read it has read enough.</summary>
    public Func<bool> DeliverOut { get; init; } = () => true;

    public required TextWriter Error { get; init; }

    public required TextReader In { get; init; }

    /// <summary>Whether a person reads the output, so that colours help.</summary>
    public required bool IsOutTerminal { get; init; }

    public required bool IsErrorTerminal { get; init; }

    public required bool IsInTerminal { get; init; }

    /// <summary>Whether a person sees what is decided on and the question, and can answer.</summary>
    public bool CanAsk => IsInTerminal && IsOutTerminal && IsErrorTerminal;

    /// <summary>Measures the terminal. It may become narrower while somebody watches.</summary>
    public Func<int> MeasureWidth { get; init; } = () => UsualWidth;

    /// <summary>The width of the terminal, in characters.</summary>
    public int Width => Math.Max(MeasureWidth(), LeastWidth);

    /// <summary>Reads an environment variable.</summary>
    public required Func<string, string?> Variable { get; init; }

    public required TimeProvider Clock { get; init; }

    /// <summary>Makes what speaks HTTP.</summary>
    public Func<HandlerSettings, HttpMessageHandler> CreateHandler { get; init; } = HandlerFactory.Create;

    /// <summary>Also reports the error that ends the command where a service manager shows it.</summary>
    public Action<string> ReportToService { get; init; } = _ => { };

    /// <summary>The world of a process.</summary>
    public static CliHost OfProcess()
    {
        var pipe = OpenPipe();
        return new()
        {
            Out = pipe ?? Console.Out,
            DeliverOut = pipe is null ? () => true : pipe.Deliver,
            Error = Console.Error,
            In = Console.In,
            IsOutTerminal = !Console.IsOutputRedirected,
            IsErrorTerminal = !Console.IsErrorRedirected,
            IsInTerminal = !Console.IsInputRedirected,
            MeasureWidth = () => Console.IsOutputRedirected && Console.IsErrorRedirected ? UsualWidth : Console.WindowWidth,
            Variable = Environment.GetEnvironmentVariable,
            Clock = TimeProvider.System,
            ReportToService = Serving.WindowsServiceErrors.Report,
        };
    }

    /// <summary>
    /// Standard output where it is a pipe. On Unix the console's own stream takes a pipe whose reader has gone for one that reads on, and
    /// what follows events would never end.
    /// </summary>
    private static PipedOutput? OpenPipe()
    {
        if (!Console.IsOutputRedirected)
        {
            return null;
        }

        if (OperatingSystem.IsWindows())
        {
            return new PipedOutput(Console.OpenStandardOutput());
        }

        // A file stays with the console's stream: it may be shared with the errors, and this one would write over them.
        var stream = new FileStream(new SafeFileHandle(StandardOutput, ownsHandle: false), FileAccess.Write, bufferSize: 0);
        return stream.CanSeek ? null : new PipedOutput(stream);
    }
}
