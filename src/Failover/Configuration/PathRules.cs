using System.Text.RegularExpressions;

namespace Failover.Configuration;

/// <summary>Validates the paths that this member creates, because a mistyped path would be created without an error.</summary>
internal static partial class PathRules
{
    /// <summary>Returns why a non-empty path does not mean what it appears to, or null if it is fine.</summary>
    public static string? FindProblem(string path)
    {
        // Windows ignores trailing spaces.
        var text = OperatingSystem.IsWindows() ? path.TrimEnd(' ') : path;
        var problem =
            text.Trim().Length < text.Length
                ? "begins or ends with a space or a line break, which would be part of the name. Remove it."
            : text[0] is '"' or '\'' || text[^1] is '"' or '\'' ? "the quotes would be part of the name. Remove them."
            : Variable().Match(text) is { Success: true } variable
                ? $"'{variable.Value}' is not expanded, so a directory of that name would be created. Use the actual path."
            : Address().IsMatch(text) ? "is a URL. Use a file system path."
            : !OperatingSystem.IsWindows() && WindowsPath().IsMatch(text) ? "is a Windows path, but this system is not Windows."
            : null;
        return problem is not null && Directory.Exists(path)
            ? $"{problem} That directory already exists as '{Path.GetFullPath(path)}'. It may contain data, so move it to the correct path."
            : problem;
    }

    /// <summary>Matches what a shell, Windows or systemd would expand: ~, $NAME, ${NAME}, $(command), %NAME%, %S.</summary>
    [GeneratedRegex(@"^~[^/\\]*|\$[{(][^/\\]*|(?<=^|[/\\])\$[A-Za-z_][A-Za-z0-9_:]*(?=$|[/\\])|%[A-Za-z_][A-Za-z0-9_()]*%|^%[A-Za-z](?=$|/)")]
    private static partial Regex Variable();

    [GeneratedRegex("^[A-Za-z][A-Za-z0-9+.-]+:/")]
    private static partial Regex Address();

    [GeneratedRegex(@"^([A-Za-z]:[/\\]|\\\\)")]
    private static partial Regex WindowsPath();
}
