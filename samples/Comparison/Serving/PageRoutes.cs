using System.Text.Json;
using Comparison.Faults;
using Comparison.Phones;
using TaskDispatch.Records;

namespace Comparison.Serving;

/// <summary>The endpoints of the projector's page.</summary>
internal static class PageRoutes
{
    private static readonly TimeSpan Frame = TimeSpan.FromMilliseconds(250);
    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web);

    public static void MapPage(this WebApplication app, Stage stage)
    {
        app.Use(PageFiles.GuardAsync);
        app.MapPageFile("/", "index.html", "text/html; charset=utf-8");
        app.MapPageFile("/page.css", "page.css", "text/css; charset=utf-8");
        app.MapPageFile("/replay.css", "replay.css", "text/css; charset=utf-8");
        app.MapScripts(
            "page", "plot", "words", "controls", "request", "results", "seat", "lesson", "lanes", "views", "evidence", "replay", "cluster");
        app.MapGet("/faults", () => FaultCatalog.All.Append(Surprise.Info).Select(fault => new
        {
            fault.Key,
            fault.Title,
            fault.Label,
            fault.Variant,
            fault.IsAboutRaft,
            fault.Asks,
            fault.Setup,
            fault.Watch,
            fault.Seconds,
            fault.IsInLesson,
            fault.HasChoice,
        }));
        app.MapGet("/phones.svg", () => stage is { Classroom: { } classroom, PhoneAddress: { } address }
            ? Results.Text(QrCode.Draw(address, classroom.Code), "image/svg+xml")
            : Results.NotFound());
        app.MapGet("/events", context => StreamAsync(context, stage, app.Lifetime.ApplicationStopping));
        app.MapPost("/faults/{key}", (string key, FaultRequest call) =>
            Find(key) is not { } fault ? Results.NotFound()
            : call.Problem(fault, stage.Columns.Select(column => column.Mode.Key)) is { } problem
                ? Results.Problem(problem, statusCode: StatusCodes.Status400BadRequest)
            : stage.Inject(
                fault == Surprise.Info ? Surprise.Draw(Random.Shared) : fault,
                fault == Surprise.Info || call.IsSecret,
                TimeSpan.FromSeconds(call.Seconds ?? fault.Seconds),
                call.Predictions ?? new Dictionary<string, double>())
                is { } error
                ? Results.Problem(error, statusCode: StatusCodes.Status409Conflict)
            : Results.Accepted());
        app.MapPost("/questions/{key}", (string key, FaultRequest call) =>
        {
            if (Find(key) is not { } fault)
            {
                return Results.NotFound();
            }

            stage.Ask(fault, call.Seconds);
            return Results.NoContent();
        });
        app.MapPost("/end-fault", () => stage.TryEnd() ? Results.NoContent() : Results.Conflict());
        app.MapPost("/fence", async (FenceRequest call, CancellationToken cancellationToken) =>
        {
            await stage.SetFenceAsync(call.IsOn, cancellationToken);
            return Results.NoContent();
        });
        app.MapPost("/start-over", async (CancellationToken cancellationToken) =>
            await stage.TryStartOverAsync(cancellationToken) ? Results.NoContent() : Results.Conflict());
        foreach (var action in new[] { "approve", "reject" })
        {
            app.MapPost($"/columns/{{mode}}/{action}", async (string mode, DecisionRequest body, CancellationToken cancellationToken) =>
                stage.Columns.FirstOrDefault(column => column.Mode.Key == mode) is { } column
                    ? Results.Json(
                        await column.DecideAsync(
                            action, body.Request, body.Revision, "clicked on the comparison's page", cancellationToken),
                        Json)
                    : Results.NotFound());
        }

        app.MapPost("/columns/{mode}/promote/{member}", async (string mode, string member, CancellationToken cancellationToken) =>
            stage.Columns.FirstOrDefault(column => column.Mode.Key == mode) is { } column && column.Cluster.Names.Contains(member)
                ? Results.Json(await column.PromoteAsync(member, cancellationToken), Json)
                : Results.NotFound());
    }

    private static FaultInfo? Find(string key) => FaultCatalog.All.Append(Surprise.Info).FirstOrDefault(fault => fault.Key == key);

    private static async Task StreamAsync(HttpContext context, Stage stage, CancellationToken stopping)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted, stopping);
        context.Response.ContentType = "text/event-stream";
        context.Response.Headers.CacheControl = "no-store";
        using var timer = new PeriodicTimer(Frame);
        try
        {
            do
            {
                var snapshot = Snapshot.Of(stage, BootClock.NowNanoseconds);
                await context.Response.WriteAsync($"data: {JsonSerializer.Serialize(snapshot, Json)}\n\n", end.Token);
                await context.Response.Body.FlushAsync(end.Token);
            }
            while (await timer.WaitForNextTickAsync(end.Token));
        }
        catch (OperationCanceledException) when (end.IsCancellationRequested)
        {
        }
    }
}
