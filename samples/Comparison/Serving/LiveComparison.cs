using Comparison.Columns;
using Comparison.Modes;
using Comparison.Phones;
using Serilog;
using Serilog.Events;
using Serilog.Formatting.Compact;
using Spectre.Console;
using TaskDispatch.Records;

namespace Comparison.Serving;

/// <summary>The interactive comparison: runs the clusters and serves the page.</summary>
internal sealed class LiveComparison(CommandLine command, IAnsiConsole console)
{
    private static readonly Workload Workload = new(TasksPerSecond: 20, HashRounds: 2_000);

    /// <summary>Runs until it is stopped.</summary>
    /// <exception cref="FormatException">The port of the page is in use.</exception>
    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        PromotionMode[] modes = command.DelaySeconds is { } delay
            ? [PromotionMode.Automatic, PromotionMode.Approval, PromotionMode.Delayed(delay)]
            : [.. PromotionMode.All.Where(mode => command.Three || mode != PromotionMode.Limits)];
        var columns = modes.Select(mode => new Column(mode, Workload)).ToArray();
        try
        {
            console.MarkupLine("[bold]Failover: automatic and operator-approved, side by side[/]");
            await using var stage = new Stage(columns) { Classroom = command.Phones is null ? null : new Classroom() };
            await using var feed = new StateFeed(() => LessonState.Of(stage, BootClock.NowNanoseconds), TimeProvider.System);
            await using var app = Build(stage, feed);
            var start = new StartupGate(columns, text => console.WriteLine($"  {text}"));
            stage.WaitsFor = () => start.IsOver ? null : start.WaitsFor;
            await ServeAsync(app, "--port", command.Port, cancellationToken);
            console.MarkupLineInterpolated($"The page is at [bold]{app.Urls.First()}[/]");
            await using var phones = await ServePhonesAsync(stage, feed, cancellationToken);
            console.WriteLine($"Starting {columns.Length} clusters of three processes. The page shows the progress.");
            await start.RunAsync(cancellationToken);
            foreach (var column in columns)
            {
                // Not through Spectre, which would wrap the path.
                Console.WriteLine($"Logs of the {column.Mode.Key} cluster: {column.Cluster.Directory}");
            }

            console.MarkupLine("[bold]Ready.[/] Press Ctrl+C to stop.");
            await app.WaitForShutdownAsync(cancellationToken);
            return 0;
        }
        finally
        {
            await Task.WhenAll(columns.Select(column => column.DisposeAsync().AsTask()));
        }
    }

    /// <summary>Starts the server for phones, if it is enabled.</summary>
    private async Task<WebApplication?> ServePhonesAsync(Stage stage, StateFeed feed, CancellationToken cancellationToken)
    {
        if (command.Phones is not { } port || stage.Classroom is not { } classroom)
        {
            return null;
        }

        var app = PhoneServer.Build(stage, feed, classroom, port);
        await ServeAsync(app, "--phones", port, cancellationToken);
        stage.PhoneAddress = PhoneServer.Address(app, command.PhoneHost);
        var address = stage.PhoneAddress ?? "(this machine has no network address)";
        console.MarkupInterpolated($"Phones can join at [bold]{address}[/], code [bold]{classroom.Code}[/]. ");
        console.WriteLine("If they cannot reach it, name another address with --phone-host.");
        return app;
    }

    private static async Task ServeAsync(WebApplication app, string option, int port, CancellationToken cancellationToken)
    {
        try
        {
            await app.StartAsync(cancellationToken);
        }
        catch (IOException error)
        {
            throw new FormatException(
                $"{option}: cannot listen on port {port}: {error.Message} Choose another, or 0 for any free port.", error);
        }
    }

    private WebApplication Build(Stage stage, StateFeed feed)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.WebHost.UseUrls($"http://127.0.0.1:{command.Port}");

        // Reject other host names, to prevent DNS rebinding.
        builder.Configuration["AllowedHosts"] = "localhost;127.0.0.1";
        builder.Services.AddHostFiltering(options => options.AllowedHosts = ["localhost", "127.0.0.1"]);
        builder.Services.AddSerilog(logging => logging
            .MinimumLevel.Information()
            .MinimumLevel.Override("Microsoft", LogEventLevel.Warning)
            .WriteTo.File(
                new CompactJsonFormatter(),
                Path.Combine(Path.GetTempPath(), "failover-comparison-.clef"),
                rollingInterval: RollingInterval.Day,
                retainedFileCountLimit: 3,
                shared: true));
        var app = builder.Build();
        app.UseHostFiltering();
        app.MapPage(stage, feed);
        app.MapReport(command.Out, stage);
        return app;
    }
}
