using System.Text;
using Failover.Cli.Running;
using Failover.Cli.Serving;

namespace Failover.Cli;

/// <summary>The entry point. It is an explicit class because, with ASP.NET Core, the generated one would be public.</summary>
internal static class Program
{
    public static Task<int> Main(string[] arguments)
    {
        if (!OperatingSystem.IsWindows())
        {
            UnixSignals.RestoreChildSignal();
        }

        return arguments is [Guardian.Command, .. var rest] ? Task.FromResult(Guardian.Run(rest)) : RunCliAsync(arguments);
    }

    private static async Task<int> RunCliAsync(string[] arguments)
    {
        var original = OperatingSystem.IsWindows() ? SwapEncoding(new UTF8Encoding(encoderShouldEmitUTF8Identifier: false)) : null;
        try
        {
            return await new FailoverCli(CliHost.OfProcess() with { ReportToService = WindowsServiceErrors.Report }).RunAsync(arguments);
        }
        finally
        {
            // The code page belongs to the console, which outlives this process.
            if (original is not null)
            {
                SwapEncoding(original);
            }
        }
    }

    /// <summary>Sets the console's encoding. Returns the previous one, or null if there is no console.</summary>
    private static Encoding? SwapEncoding(Encoding encoding)
    {
        try
        {
            var previous = Console.OutputEncoding;
            Console.OutputEncoding = encoding;
            return previous;
        }
        catch (IOException)
        {
            return null;
        }
    }
}
