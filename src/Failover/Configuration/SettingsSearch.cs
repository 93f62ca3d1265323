using Microsoft.Extensions.Hosting;

namespace Failover.Configuration;

/// <summary>
/// Describes where the host looks for its settings. They are most often missing because it was started in another directory.
/// </summary>
internal static class SettingsSearch
{
    private const string File = "appsettings.json";

    /// <summary>Returns text to append to a message, which is empty without a host.</summary>
    public static string Describe(FailoverOptions options, IHostEnvironment? environment)
    {
        if (environment is null)
        {
            return string.Empty;
        }

        if (options.IsHostedByCli)
        {
            return $" Without --settings, {File} is read from '{environment.ContentRootPath}'.";
        }

        var program = AppContext.BaseDirectory;
        return $" {File} is read from the content root, which is '{environment.ContentRootPath}'"
            + (IsElsewhere(environment) ? $"; that file exists in '{program}', so start the program there, or pass --contentRoot." : ".");
    }

    /// <summary>Whether the settings file is next to the program, but not where the host looks for it.</summary>
    private static bool IsElsewhere(IHostEnvironment environment) =>
        !Exists(environment.ContentRootPath) && Exists(AppContext.BaseDirectory);

    private static bool Exists(string directory) => System.IO.File.Exists(Path.Combine(directory, File));
}
