namespace Failover.Hosting;

/// <summary>
/// Recognizes tools that run an application's startup code only to inspect its services. A member started by one could join a real
/// cluster, and the settings in source control are usually incomplete.
/// </summary>
internal static class DesignTimeTools
{
    /// <summary>Whether the entry assembly is that of the OpenAPI generator of ASP.NET Core, Swashbuckle or NSwag, or of EF Core.</summary>
    public static bool Includes(string? entryAssembly) =>
        entryAssembly is "GetDocument.Insider" or "dotnet-swagger" or "NSwag.AspNetCore.Launcher" or "ef";
}
