namespace Failover.Hosting;

/// <summary>
/// Recognizes tools that run an application's startup code only to inspect its services. A member started by one could join a real
/// cluster, and the settings in source control are usually incomplete.
/// </summary>
internal static class DesignTimeTools
{
    private const string EntityFramework = "Microsoft.EntityFrameworkCore";

    /// <summary>Whether this process is the OpenAPI generator of ASP.NET Core, Swashbuckle or NSwag, or a tool of EF Core.</summary>
    public static bool Includes(string? entryAssembly) =>
        entryAssembly is "GetDocument.Insider" or "dotnet-swagger" or "NSwag.AspNetCore.Launcher" or "ef" || IsEntityFrameworkTool();

    /// <summary>Reads the public flag <c>EF.IsDesignTime</c>, because a migration bundle has whatever name its user chose.</summary>
    private static bool IsEntityFrameworkTool()
    {
        // A tool has loaded the assembly to set the flag. Loading it here could invoke the application's assembly resolvers.
        if (!AppDomain.CurrentDomain.GetAssemblies().Any(assembly => assembly.GetName().Name == EntityFramework))
        {
            return false;
        }

        return Type.GetType($"{EntityFramework}.EF, {EntityFramework}")?.GetProperty("IsDesignTime")?.GetValue(null) is true;
    }
}
