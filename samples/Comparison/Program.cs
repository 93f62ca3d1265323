using Comparison;
using Comparison.Scripting;
using Comparison.Serving;
using Spectre.Console;
using TaskDispatch.Cluster;

const int MinThreads = 32;

// Injects the same faults into several clusters at once, to compare the costs and benefits of the promotion policies.

// SQLite calls block their threads. Keep enough threads for everything else while the database is deliberately locked.
ThreadPool.SetMinThreads(MinThreads, MinThreads);

using var stop = new CancellationTokenSource();
Console.CancelKeyPress += (_, pressed) =>
{
    pressed.Cancel = true;
    stop.Cancel();
};

try
{
    var command = CommandLine.Parse(args);
    if (command.WantsHelp)
    {
        Console.WriteLine(CommandLine.Usage);
        return 0;
    }

    if (command.EndWithInput)
    {
        // Stop when standard input closes, which means that the parent process exited or requested a stop.
        _ = Task.Run(() =>
        {
            while (Console.In.Read() >= 0)
            {
            }

            stop.Cancel();
        });
    }

    return command.Script is null
        ? await new LiveComparison(command, AnsiConsole.Console).RunAsync(stop.Token)
        : await new ScriptedComparison(command, AnsiConsole.Console).RunAsync(stop.Token);
}
catch (FormatException error)
{
    Console.Error.WriteLine(error.Message);
    Console.Error.WriteLine(CommandLine.Usage);
    return 2;
}
catch (Exception error) when (error is ScenarioException or DispatchClusterException)
{
    Console.Error.WriteLine(error.Message);
    return 2;
}
catch (OperationCanceledException) when (stop.IsCancellationRequested)
{
    return 130;
}
