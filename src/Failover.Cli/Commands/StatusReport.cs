namespace Failover.Cli.Commands;

/// <summary>A part of the status, and the summary of the whole.</summary>
internal sealed record StatusReport(ClusterStatus Status, StatusSummary Summary)
{
    /// <summary>Reads both from a connected member, or from a disconnected one if no other responds.</summary>
    public static async Task<StatusReport> ReadAsync(Call call, StatusScope scope, bool showsAll, CancellationToken cancellationToken)
    {
        var (status, summary) = await call.GetFromConnectedAsync<SummarizedStatus>(
            scope with { Summary = showsAll ? SummaryScope.All : SummaryScope.Worst }, response => response.Status, cancellationToken);
        return new StatusReport(status, summary ?? StatusSummary.Of(status, scope.Selector, showsAll, cancellationToken));
    }
}
