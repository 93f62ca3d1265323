using System.Text;
using Failover.Cli.Running;
using Failover.Cli.Serving;

namespace Failover.Cli;

/// <summary>The entry point. It is an explicit class because, with ASP.NET Core, the generated one would be public.</summary>
internal static class Program
{
    public static Task<int> Main(string[] arguments) =>
        arguments is [Guardian.Command, .. var rest] ? Task.FromResult(Guardian.Run(rest)) : RunCliAsync(arguments);

    private static async Task<int> RunCliAsync(string[] arguments)
    {
        if (OperatingSystem.IsWindows())
        {
            Console.OutputEncoding = Encoding.UTF8;
        }

        return await new FailoverCli(CliHost.OfProcess() with { ReportToService = WindowsServiceErrors.Report }).RunAsync(arguments);
    }
}
