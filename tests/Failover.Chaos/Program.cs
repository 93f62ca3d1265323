using Failover.Chaos.CommandLine;
using Xunit.MicrosoftTestingPlatform;
using Xunit.Runner.InProc.SystemConsole;

namespace Failover.Chaos;

/// <summary>Starts a chaos run (see <see cref="HelpText"/>), or runs the tests as the entry point that xunit generates does.</summary>
internal static class Program
{
    public static async Task<int> Main(string[] args)
    {
        if (args.Contains("--server") || args.Contains("--internal-msbuild-node"))
        {
            return await TestPlatformTestFramework.RunAsync(args, SelfRegisteredExtensions.AddSelfRegisteredExtensions);
        }

        // The options of xunit's console runner have a single hyphen.
        if (args.Any(ChaosOptions.IsOption))
        {
            return (int)await ChaosCommand.RunAsync(args, Console.Out, Console.Error);
        }

        return await ConsoleRunner.Run(args);
    }
}
