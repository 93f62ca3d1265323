using System.Text;

namespace Failover.Cli;

/// <summary>The entry point. It is an explicit class because, with ASP.NET Core, the generated one would be public.</summary>
internal static class Program
{
    public static async Task<int> Main(string[] arguments)
    {
        if (OperatingSystem.IsWindows())
        {
            Console.OutputEncoding = Encoding.UTF8;
        }

        return await new FailoverTool(CliHost.OfProcess()).RunAsync(arguments);
    }
}
