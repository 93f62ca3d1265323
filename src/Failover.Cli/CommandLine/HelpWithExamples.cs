using System.CommandLine.Help;
using System.CommandLine.Invocation;

namespace Failover.Cli.CommandLine;

/// <summary>Appends examples to the standard help.</summary>
internal sealed class HelpWithExamples(HelpAction standard) : SynchronousCommandLineAction
{
    // Show help even if the command line has errors.
    public override bool ClearsParseErrors => true;

    public override int Invoke(ParseResult parseResult)
    {
        var output = parseResult.InvocationConfiguration.Output;
        using var help = new StringWriter();
        parseResult.InvocationConfiguration.Output = help;
        var code = standard.Invoke(parseResult);
        parseResult.InvocationConfiguration.Output = output;

        // The standard help uses the assembly name as the program name.
        output.Write(help.ToString().Replace($"  {RootCommand.ExecutableName} ", "  failover ", StringComparison.Ordinal));
        if (parseResult.CommandResult.Command is IHasExamples { Examples: { Count: > 0 } examples })
        {
            output.WriteLine("Examples:");
            foreach (var example in examples)
            {
                output.WriteLine($"  failover {example.Line}");
                output.WriteLine($"      {example.Description}");
            }

            output.WriteLine();
        }

        return code;
    }
}
