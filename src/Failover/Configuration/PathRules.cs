using System.Text.RegularExpressions;

namespace Failover.Configuration;

/// <summary>Validates the paths that this member creates, because a mistyped path would be created without an error.</summary>
internal static partial class PathRules
{
    /// <summary>Returns why a non-empty path does not mean what it appears to, or null if it is fine.</summary>
    public static string? FindProblem(string path)
    {
        // Windows ignores trailing spaces.
        var problem = FindSyntaxProblem(OperatingSystem.IsWindows() ? path.TrimEnd(' ') : path);
        return problem is not null && Directory.Exists(path)
            ? $"{problem} That directory already exists as '{Path.GetFullPath(path)}'. It may contain data, so move it to the correct path."
            : problem;
    }

    private static string? FindSyntaxProblem(string path)
    {
        if (path.Trim().Length < path.Length)
        {
            return "begins or ends with a space or a line break, which would be part of the name. Remove it.";
        }

        if (path[0] is '"' or '\'' || path[^1] is '"' or '\'')
        {
            return "the quotes would be part of the name. Remove them.";
        }

        if (Variable().Match(path) is { Success: true } variable)
        {
            return $"'{variable.Value}' is not expanded, so a directory of that name would be created. Use the actual path.";
        }

        if (Address().IsMatch(path))
        {
            return "is a URL. Use a file system path.";
        }

        if (!OperatingSystem.IsWindows() && WindowsPath().IsMatch(path))
        {
            return "is a Windows path, but this system is not Windows.";
        }

        return null;
    }

    /// <summary>Matches what a shell, Windows or systemd would expand: ~, $NAME, ${NAME}, $(command), %NAME%, %S.</summary>
    [GeneratedRegex(@"^~[^/\\]*|\$[{(][^/\\]*|(?<=^|[/\\])\$[A-Za-z_][A-Za-z0-9_:]*(?=$|[/\\])|%[A-Za-z_][A-Za-z0-9_()]*%|^%[A-Za-z](?=$|/)")]
    private static partial Regex Variable();

    [GeneratedRegex("^[A-Za-z][A-Za-z0-9+.-]+:/")]
    private static partial Regex Address();

    [GeneratedRegex(@"^([A-Za-z]:[/\\]|\\\\)")]
    private static partial Regex WindowsPath();
}
