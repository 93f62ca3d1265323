using TaskDispatch.Store;

namespace TaskDispatch;

/// <summary>
/// Exits this process when its standard input closes, so that it is not orphaned if the demo or test that started it is killed. Enabled by
/// the <c>EndWithParent</c> setting. Until then, it executes the parent's commands.
/// </summary>
public sealed class EndWithParent(IHostApplicationLifetime lifetime, WriteFailpoint failpoint) : IHostedService
{
    /// <summary>The input line that stops the host gracefully. It takes the place of SIGTERM on Windows.</summary>
    public const string StopLine = "stop";

    public Task StartAsync(CancellationToken cancellationToken)
    {
        new Thread(WaitForEnd) { IsBackground = true, Name = "End with parent" }.Start();
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    private void WaitForEnd()
    {
        while (Console.In.ReadLine() is { } line)
        {
            if (line == StopLine)
            {
                lifetime.StopApplication();
            }

            failpoint.Execute(line);
        }

        Environment.Exit(2);
    }
}
