namespace Failover.Tests;

internal sealed class ScriptedRound : ILeaderRound, IDisposable
{
    private readonly ServiceScript _script;

    public ScriptedRound(ServiceScript script)
    {
        _script = script;
        script.Creating();
        script.Note("create");
    }

    public Task RunAsync(Leadership leadership, CancellationToken lost) => _script.RunAsync(leadership, lost);

    public void Dispose()
    {
        _script.Note("dispose");
        _script.Disposing();
    }
}
