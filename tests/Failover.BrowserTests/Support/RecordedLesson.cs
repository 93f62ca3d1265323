using System.IO.Compression;
using System.Text.Json;
using System.Text.Json.Nodes;
using Comparison.Faults;
using Comparison.Serving;
using Microsoft.Playwright;

namespace Failover.BrowserTests.Support;

/// <summary>Replays the snapshots of a real lesson to the lesson's pages, so that their layout is tested without clusters.</summary>
internal static class RecordedLesson
{
    /// <summary>The browser's requests are intercepted, so this name is never resolved.</summary>
    public const string Address = "http://lesson.invalid";

    private const string FileName = "lesson.json.gz";

    /// <summary>If set, names the directory to which <see cref="Save"/> writes a new recording.</summary>
    private const string DirectoryVariable = "FAILOVER_TEST_RECORDINGS";

    private static readonly string FakeStream =
        new StreamReader(typeof(RecordedLesson).Assembly.GetManifestResourceStream("fake-stream.js")!).ReadToEnd();

    /// <summary>Returns the projector's snapshots, by name and in order. The property <c>phone</c> of each has a phone's state.</summary>
    public static JsonObject Load()
    {
        using var file = typeof(RecordedLesson).Assembly.GetManifestResourceStream(FileName)!;
        using var json = new GZipStream(file, CompressionMode.Decompress);
        return JsonNode.Parse(json)!.AsObject();
    }

    public static void Save(JsonObject snapshots)
    {
        if (Environment.GetEnvironmentVariable(DirectoryVariable) is { Length: > 0 } directory)
        {
            using var json = new GZipStream(File.Create(Path.Combine(directory, FileName)), CompressionLevel.SmallestSize);
            JsonSerializer.Serialize(json, snapshots);
        }
    }

    /// <summary>Adds a third cluster that behaves like the operator-approved one, so that two requests are open at once.</summary>
    public static JsonNode WithThirdCluster(JsonNode snapshot)
    {
        var copy = snapshot.DeepClone();
        foreach (var list in copy["results"]!.AsArray().Select(result => result!["modes"]!).Append(copy["columns"]!))
        {
            list.AsArray().Add(list[1]!.DeepClone());
            list[2]!["mode"] = "limits";
        }

        copy["question"]!["guesses"]!["limits"] = copy["question"]!["guesses"]!["approval"]!.DeepClone();
        copy["columns"]![2]!["title"] = "Automatic within limits";
        return copy;
    }

    /// <summary>Opens one of the lesson's pages, with an event stream that delivers only what <see cref="ShowAsync"/> sends.</summary>
    public static async Task OpenAsync(IPage page, string file = "index.html")
    {
        await page.AddInitScriptAsync(FakeStream);
        await page.RouteAsync("**/*", route => route.FulfillAsync(Respond(new Uri(route.Request.Url).AbsolutePath[1..])));
        await page.GotoAsync($"{Address}/{file}");
        await page.WaitForFunctionAsync("() => !!window.source?.onmessage");
    }

    /// <summary>Delivers a snapshot. The page has rendered it when the task completes.</summary>
    public static Task ShowAsync(IPage page, JsonNode snapshot) =>
        page.EvaluateAsync("data => window.source.onmessage({ data })", snapshot.ToJsonString());

    private static RouteFulfillOptions Respond(string name) => name switch
    {
        "faults" => new() { Body = JsonSerializer.Serialize(LessonPath.All, JsonSerializerOptions.Web) },
        _ when name.StartsWith("questions/", StringComparison.Ordinal) => new() { Status = 204 },
        "phones.svg" => new() { ContentType = "image/svg+xml", Body = Comparison.Phones.QrCode.Draw(Address, "1234") },
        _ => new()
        {
            ContentType = Path.GetExtension(name) switch { ".js" => "text/javascript", ".css" => "text/css", _ => "text/html" },
            Body = PageFiles.Read($"page/{name}"),
        },
    };
}
