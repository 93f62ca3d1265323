using System.Reflection;
using System.Text;

namespace Comparison.Serving;

/// <summary>Serves the pages' static files and adds the security headers.</summary>
internal static class PageFiles
{
    private const string ContentSecurity =
        "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src 'self' data:; base-uri 'none'; " +
        "form-action 'none'; frame-ancestors 'none'";

    public static void MapPageFile(this WebApplication app, string route, string name, string type)
    {
        var text = Read($"page/{name}");
        app.MapGet(route, () => Results.Text(text, type, Encoding.UTF8));
    }

    public static void MapScripts(this WebApplication app, params string[] names)
    {
        foreach (var name in names)
        {
            app.MapPageFile($"/{name}.js", $"{name}.js", "text/javascript; charset=utf-8");
        }
    }

    /// <summary>Reads an embedded resource.</summary>
    public static string Read(string name)
    {
        using var stream = Assembly.GetExecutingAssembly().GetManifestResourceStream(name)
            ?? throw new InvalidOperationException($"The embedded resource {name} does not exist.");
        using var reader = new StreamReader(stream, Encoding.UTF8);
        return reader.ReadToEnd();
    }

    /// <summary>Rejects cross-site POST requests and blocks external content.</summary>
    public static async Task GuardAsync(HttpContext context, RequestDelegate next)
    {
        context.Response.Headers.ContentSecurityPolicy = ContentSecurity;
        context.Response.Headers.XContentTypeOptions = "nosniff";
        if (HttpMethods.IsPost(context.Request.Method) && !IsOwnPage(context.Request))
        {
            context.Response.StatusCode = StatusCodes.Status403Forbidden;
            return;
        }

        await next(context);
    }

    private static bool IsOwnPage(HttpRequest request) =>
        request.HasJsonContentType() && (request.Headers.Origin is not [{ } origin] || origin == $"{request.Scheme}://{request.Host}");
}
