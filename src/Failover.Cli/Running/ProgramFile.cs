using Failover.Administration;

namespace Failover.Cli.Running;

/// <summary>Finds a program as a shell does: a path is relative to the working directory, and a plain name is searched in PATH.</summary>
internal static class ProgramFile
{
    private static readonly string[] Extensions = OperatingSystem.IsWindows() ? [".exe", ".com", ".cmd", ".bat", ""] : [""];

    /// <summary>Returns the program's full path.</summary>
    /// <exception cref="CliException">The program is missing or cannot be executed.</exception>
    public static string Find(string program)
    {
        var files = FindFiles(program);
        return files.FirstOrDefault(file => CommandFile.FindProblem(file) is null) ?? throw CliException.Usage(
            $"The program '{program}' cannot be run: {(files is [var first, ..] ? CommandFile.FindProblem(first) : WhyMissing(program))}.");
    }

    private static string[] FindFiles(string program)
    {
        var path = Environment.GetEnvironmentVariable("PATH") ?? "";
        if (OperatingSystem.IsWindows())
        {
            // An entry of PATH may be quoted.
            path = path.Replace("\"", "");
        }

        var folders = IsPath(program) ? [""] : path.Split(Path.PathSeparator);
        return
        [
            .. folders.SelectMany(folder => Extensions.Select(extension => Path.Combine(folder, program + extension)))
                .Where(File.Exists)
                .Select(file => Path.GetFullPath(file)),
        ];
    }

    private static bool IsPath(string program) => Path.GetFileName(program) != program;

    private static string WhyMissing(string program) => program switch
    {
        ['~', ..] => "'~' is not expanded, because no shell is used. Use the full path",
        _ when program.Split(' ') is [var name, _, ..] && FindFiles(name).Length > 0 =>
            "no shell is used, so pass the program and each argument separately, without quotes around them all",
        _ when IsPath(program) => Directory.Exists(program) ? "it is a directory" : "the file does not exist. Check its path",
        _ when FindFiles($"./{program}") is not [] => $"it is not in PATH. For the file in the working directory, use ./{program}",
        _ => "it is not in PATH. Install it, or use its full path",
    };
}
