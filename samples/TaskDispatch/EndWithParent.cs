namespace TaskDispatch;

/// <summary>
/// Exits this process when its standard input closes, so that it is not orphaned if the demo or test that started it is killed. Enabled by
/// the <c>EndWithParent</c> setting.
/// </summary>
public sealed class EndWithParent : IHostedService
{
    public Task StartAsync(CancellationToken cancellationToken)
    {
        new Thread(WaitForEnd) { IsBackground = true, Name = "End with parent" }.Start();
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    private static void WaitForEnd()
    {
        while (Console.In.Read() >= 0)
        {
            // Discard any input.
        }

        Environment.Exit(2);
    }
}
