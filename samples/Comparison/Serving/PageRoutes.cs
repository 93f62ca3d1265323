using Comparison.Faults;
using Comparison.Phones;

namespace Comparison.Serving;

/// <summary>The endpoints of the projector's page.</summary>
internal static class PageRoutes
{
    private const string ClickReason = "clicked on the comparison's page";

    public static void MapPage(this WebApplication app, Stage stage, StateFeed feed)
    {
        app.Use(PageFiles.GuardAsync);
        app.MapPageFile("/", "index.html", "text/html; charset=utf-8");
        app.MapPageFile("/page.css", "page.css", "text/css; charset=utf-8");
        app.MapPageFile("/replay.css", "replay.css", "text/css; charset=utf-8");
        app.MapScripts(
            "page", "plot", "words", "controls", "request", "results", "seat", "lesson", "lanes", "views", "evidence", "replay", "cluster",
            "accessibility", "stream", "guard");
        app.MapGet("/faults", () => LessonPath.All);
        app.MapGet("/phones.svg", () => stage is { Classroom: { } classroom, PhoneAddress: { } address }
            ? Results.Text(QrCode.Draw(address, classroom.Code), "image/svg+xml")
            : Results.NotFound());
        app.MapGet("/events", context => feed.SendAsync(context, state => state.Projector, app.Lifetime.ApplicationStopping));
        app.MapPost("/faults/{key}", (string key, FaultRequest call) => Validated(stage, key, call, Inject));
        app.MapPost("/questions/{key}", (string key, FaultRequest call) => Validated(stage, key, call, Ask));
        app.MapPost("/end-fault", () => stage.TryEnd() ? Results.NoContent() : Results.Conflict());
        app.MapPost("/start-over", async (CancellationToken cancellationToken) =>
            await stage.TryStartOverAsync(cancellationToken) ? Results.NoContent() : Results.Conflict());
        foreach (var action in new[] { "approve", "reject" })
        {
            app.MapPost($"/columns/{{mode}}/{action}", async (string mode, DecisionRequest body, CancellationToken cancellationToken) =>
                stage.Columns.FirstOrDefault(column => column.Mode.Key == mode) is { } column
                    ? Results.Json(await column.DecideAsync(action, body.Request, body.Revision, ClickReason, cancellationToken))
                    : Results.NotFound());
        }

        app.MapPost("/columns/{mode}/promote/{member}", async (string mode, string member, CancellationToken cancellationToken) =>
            stage.Columns.FirstOrDefault(column => column.Mode.Key == mode) is { } column && column.Cluster.Names.Contains(member)
                ? Results.Json(await column.PromoteAsync(member, cancellationToken))
                : Results.NotFound());
    }

    private static IResult Validated(Stage stage, string key, FaultRequest call, Func<Stage, FaultInfo, FaultRequest, IResult> handle)
    {
        if (LessonPath.Find(key) is not { } fault)
        {
            return Results.NotFound();
        }

        return call.Problem(fault, stage.Columns.Select(column => column.Mode.Key)) is { } problem
            ? Results.Problem(problem, statusCode: StatusCodes.Status400BadRequest)
            : handle(stage, fault, call);
    }

    private static IResult Ask(Stage stage, FaultInfo fault, FaultRequest call)
    {
        stage.Ask(fault, call.Seconds);
        return Results.NoContent();
    }

    private static IResult Inject(Stage stage, FaultInfo fault, FaultRequest call)
    {
        var isSurprise = fault == Surprise.Info;
        var error = stage.Inject(
            isSurprise ? Surprise.Draw(Random.Shared) : fault,
            isSurprise || call.IsSecret,
            TimeSpan.FromSeconds(call.Seconds ?? (isSurprise ? Surprise.DrawSeconds(Random.Shared) : fault.Seconds)),
            call.Predictions ?? new Dictionary<string, double>());
        return error is null ? Results.Accepted() : Results.Problem(error, statusCode: StatusCodes.Status409Conflict);
    }
}
