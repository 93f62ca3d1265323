namespace Failover.Cli.Commands;

internal sealed class WatchCommand : CliCommand
{
    private readonly SelectorOptions _selector;

    public WatchCommand()
        : base(
            "watch",
            "Streams changes until Ctrl+C. If the member fails, it reconnects to another.",
            new Example("watch --server http://n1:8080 --server http://n2:8080", "Watches all elections; falls back to n2 if n1 fails."),
            new Example("watch dispatcher --output json", "Every change as a line of JSON."))
    {
        _selector = new SelectorOptions(this, Parsers.Election("Default: all elections."));
    }

    public override async Task RunAsync(Call call, CancellationToken cancellationToken)
    {
        var scope = _selector.ScopeOf(call);
        var report = await StatusReport.ReadAsync(call, scope, showsAll: false, cancellationToken);
        var watcher = new StatusChanges(call, _selector, report.Status);
        var isInitialDue = !call.IsJson;

        // Only the names narrow the stream, because the change that ends a match of the member or the state is shown too.
        var stream = new EventStream(call.Client, call.Printer, call.Clock)
        {
            Scope = call.IsJson ? StatusScope.Everything : new StatusScope(scope.Selector with { Member = null, State = null }),
        };
        await foreach (var streamEvent in stream.FollowAsync(report.Status.AuditCount, cancellationToken))
        {
            if (streamEvent.Status is { } next)
            {
                if (isInitialDue)
                {
                    isInitialDue = false;
                    await watcher.ShowInitialAsync(report.Summary, cancellationToken);
                }

                watcher.Update(next);
            }
            else if (streamEvent.Audit is { } record && !watcher.Concerns(record))
            {
                continue;
            }

            if (call.IsJson)
            {
                call.Printer.JsonLine(streamEvent, CliJson.Default.WatchedEvent);
            }
            else if (streamEvent.Audit is { } audit)
            {
                AuditView.Follow(call.Printer, audit);
            }

            if (!call.Printer.TryFlush())
            {
                return;
            }
        }
    }
}
