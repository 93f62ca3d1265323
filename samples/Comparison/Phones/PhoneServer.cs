using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using Comparison.Columns;
using Comparison.Serving;

namespace Comparison.Phones;

/// <summary>
/// The endpoints that phones can reach over the network: their page, predictions, and voting. The projector's page, its controls and
/// the clusters stay on loopback.
/// </summary>
internal static class PhoneServer
{
    private const int MaxBodyBytes = 1_024;

    public static WebApplication Build(Stage stage, StateFeed feed, Classroom classroom, int port)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(kestrel =>
        {
            kestrel.ListenAnyIP(port);
            kestrel.Limits.MaxRequestBodySize = MaxBodyBytes;
            kestrel.Limits.MaxConcurrentConnections = Classroom.MaxPhones * 4;
        });
        var app = builder.Build();
        app.Use(PageFiles.GuardAsync);
        app.MapPageFile("/", "phone.html", "text/html; charset=utf-8");
        app.MapPageFile("/phone.css", "phone.css", "text/css; charset=utf-8");
        app.MapScripts("phone", "predict", "stream", "words", "evidence", "accessibility", "guard", "warnings");
        app.MapPost("/join", (JoinRequest call, HttpContext context) =>
        {
            var (phone, error) = classroom.Join(call.Code ?? "", context.Connection.RemoteIpAddress ?? IPAddress.None);
            return phone is null ? Results.Problem(error, statusCode: StatusCodes.Status403Forbidden) : Results.Ok(new { phone });
        });
        app.MapPost("/vote", async (VoteRequest call) => Results.StatusCode(await VoteAsync(stage, classroom, call)));
        app.MapPost("/predict", (GuessRequest call) => Results.StatusCode(Predict(stage, classroom, call)));
        app.MapGet("/events", (HttpContext context, string phone) =>
            StreamAsync(context, feed, classroom, phone, app.Lifetime.ApplicationStopping));
        return app;
    }

    /// <summary>Returns the URL for phones. Without a host it guesses one, and returns null if this machine has no address.</summary>
    public static string? Address(WebApplication app, string? host)
    {
        var port = new Uri(
            app.Urls.First()
                .Replace("[::]", "localhost", StringComparison.Ordinal)
                .Replace("0.0.0.0", "localhost", StringComparison.Ordinal)).Port;
        if (host is not null)
        {
            return new UriBuilder(Uri.UriSchemeHttp, host, port).Uri.GetLeftPart(UriPartial.Authority);
        }

        var own = NetworkInterface.GetAllNetworkInterfaces()
            .Where(network =>
                network.OperationalStatus == OperationalStatus.Up && network.NetworkInterfaceType != NetworkInterfaceType.Loopback)
            .Select(network => network.GetIPProperties())
            .OrderByDescending(network => network.GatewayAddresses.Count)
            .SelectMany(network => network.UnicastAddresses)
            .FirstOrDefault(address => address.Address.AddressFamily == AddressFamily.InterNetwork);
        return own is null ? null : $"http://{own.Address}:{port}";
    }

    private static int Predict(Stage stage, Classroom classroom, GuessRequest call)
    {
        if (call.Phone is not { } phone || !classroom.HasJoined(phone))
        {
            return StatusCodes.Status403Forbidden;
        }

        return call switch
        {
            { IsYes: { } isYes } => StatusOf(stage.TryAnswer(call.Key, phone, isYes)),
            { Mode: { } mode, Guess: { } guess } when Enum.IsDefined(guess) && stage.Columns.Any(column => column.Mode.Key == mode) =>
                StatusOf(stage.TryPredict(call.Key, phone, mode, guess)),
            _ => StatusCodes.Status400BadRequest,
        };

        static int StatusOf(bool isRecorded) => isRecorded ? StatusCodes.Status204NoContent : StatusCodes.Status409Conflict;
    }

    private static async Task<int> VoteAsync(Stage stage, Classroom classroom, VoteRequest call)
    {
        var column = stage.Columns.FirstOrDefault(column => column.Mode.Key == call.Mode);
        if (column?.State.Request is not { } request || request.Number != call.Request || request.Revision != call.Revision)
        {
            // The request was decided or revised just before the vote arrived.
            return StatusCodes.Status409Conflict;
        }

        var ballot = Ballot.Of(call.Mode, request);
        if (!classroom.TryVote(call.Phone ?? "", ballot, call.Choice, request.SeenAt, request.Candidate))
        {
            return StatusCodes.Status403Forbidden;
        }

        await ExecuteMajorityAsync(column, classroom);
        return StatusCodes.Status204NoContent;
    }

    /// <summary>Sends the majority's decision on the open request to the cluster, if there is a majority.</summary>
    private static async Task ExecuteMajorityAsync(Column column, Classroom classroom)
    {
        if (column.State.Request is not { } request)
        {
            return;
        }

        var ballot = Ballot.Of(column.Mode.Key, request);
        if (classroom.Count(ballot, request.SeenAt).Decision is { } approves
            && (request.Candidate is not null || !approves)
            && classroom.TryBeginExecution(ballot))
        {
            var action = approves ? "approve" : "reject";
            var decision = await column.DecideAsync(
                action, request.Number, request.Revision, "the class decided", CancellationToken.None, isByClass: true);
            if (!decision.Done)
            {
                classroom.ExecutionFailed(ballot);
            }
        }
    }

    private static async Task StreamAsync(
        HttpContext context, StateFeed feed, Classroom classroom, string phone, CancellationToken stopping)
    {
        using var connection = classroom.Enter(phone, context.Abort);
        if (connection is null)
        {
            // Status 204 stops the browser's EventSource from reconnecting.
            context.Response.StatusCode = StatusCodes.Status204NoContent;
            return;
        }

        await feed.SendAsync(context, state => state.Phones!.ToJson(phone), stopping);
    }
}
