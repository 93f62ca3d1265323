using System.Text.Json;

namespace Failover.Cli.Contexts;

/// <summary>
/// The file of saved contexts. It is readable only by its owner, because it may contain tokens, and is replaced atomically.
/// </summary>
internal sealed class ContextFile(CliHost host)
{
    private const string Variable = "FAILOVER_CONFIG";

    /// <summary>The file's path, or null if the environment defines no location for it.</summary>
    public string? Path { get; } = Locate(host);

    /// <summary>Reads the contexts. A missing file counts as empty.</summary>
    /// <exception cref="CliException">The file cannot be read.</exception>
    public SavedContexts Read()
    {
        if (Path is null || !File.Exists(Path))
        {
            return new SavedContexts();
        }

        try
        {
            return JsonSerializer.Deserialize(File.ReadAllText(Path), ContextJson.Default.SavedContexts) ?? new SavedContexts();
        }
        catch (Exception error) when (error is JsonException or IOException or UnauthorizedAccessException)
        {
            throw CliException.Usage(
                $"The saved contexts in {Path} cannot be read: {(error is JsonException json ? JsonErrorText.Of(json) : error.Message)}",
                "Fix or delete the file, or bypass it with --server or FAILOVER_SERVERS.");
        }
    }

    /// <summary>Whether other users can read or write the file.</summary>
    public bool IsOpenToOthers() => File.Exists(Path) && PrivateFile.IsOpenToOthers(Path);

    public void Write(SavedContexts contexts)
    {
        var path = Path
            ?? throw CliException.Usage($"Cannot save contexts, because neither {Variable} nor the home directory is set.");
        if (System.IO.Path.GetDirectoryName(path) is { Length: > 0 } directory && !Directory.Exists(directory))
        {
            CreateDirectory(directory);
        }

        PrivateFile.Write(path, JsonSerializer.Serialize(contexts, ContextJson.Default.SavedContexts));
    }

    private static void CreateDirectory(string directory)
    {
        if (OperatingSystem.IsWindows())
        {
            // The directory inherits the permissions of the user's profile.
            Directory.CreateDirectory(directory);
            return;
        }

        Directory.CreateDirectory(directory, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
    }

    private static string? Locate(CliHost host)
    {
        if (Set(Variable) is { } file)
        {
            return System.IO.Path.GetFullPath(file);
        }

        var home = Set("HOME");
        var homeConfig = home is null ? null : System.IO.Path.Combine(home, ".config");
        var directory = OperatingSystem.IsWindows() ? Set("APPDATA") : Set("XDG_CONFIG_HOME") ?? homeConfig;
        return directory is null ? null : System.IO.Path.Combine(directory, "failover", "contexts.json");

        string? Set(string variable) => host.Variable(variable) is { Length: > 0 } value ? value : null;
    }
}
