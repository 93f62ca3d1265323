namespace Failover.Tests.Leaderships.Elections;

/// <summary>A second handler alongside <see cref="RecordingHandler"/>, which records its events in the script.</summary>
internal sealed class OtherHandler(ServiceScript script) : ILeadershipHandler
{
    public Task OnLeaderChangedAsync(ElectionSnapshot snapshot, CancellationToken cancellationToken)
    {
        script.Note($"changed {snapshot.Term}");
        return Task.CompletedTask;
    }
}
