using System.Runtime.InteropServices;
using System.Text;

namespace Failover.Administration;

/// <summary>Diagnoses why a program cannot be started, because the operating system often reports only "not found".</summary>
internal static partial class CommandFile
{
    private const int ExecuteAccess = 1;
    private const int MaxFirstLineLength = 256;

    private static ReadOnlySpan<byte> ByteOrderMark => [0xEF, 0xBB, 0xBF];

    /// <summary>Inspects the command's file. Returns null if no problem is found.</summary>
    public static string? FindProblem(string command)
    {
        if (Find(command) is not { } path)
        {
            return DescribeMissing(command);
        }

        return OperatingSystem.IsWindows() ? FindProblemOnWindows(path) : FindProblemOnUnix(path);
    }

    /// <summary>
    /// Resolves the file as Process.Start does: a relative path is tried in the executable's directory, the working directory, then PATH.
    /// </summary>
    private static string? Find(string command)
    {
        if (Path.IsPathRooted(command))
        {
            return File.Exists(command) ? command : null;
        }

        var folders = (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries);
        string[] names = OperatingSystem.IsWindows() ? [command, command + ".exe"] : [command];
        return new[] { Path.GetDirectoryName(Environment.ProcessPath) ?? "", Environment.CurrentDirectory }
            .Concat(folders)
            .SelectMany(folder => names.Select(name => Path.Combine(folder, name)))
            .FirstOrDefault(File.Exists);
    }

    private static string DescribeMissing(string command)
    {
        if (command.StartsWith('~'))
        {
            return "'~' is not expanded, because the command does not run in a shell. Use the full path";
        }

        if (Directory.Exists(command))
        {
            return "it is a directory";
        }

        var program = command.Split(' ')[0];
        return program != command && Find(program) is not null
            ? $"the file does not exist. Arguments are not supported: call '{program}' with its arguments from a script"
            : "the file does not exist";
    }

    private static string? FindProblemOnWindows(string path) =>
        Path.GetExtension(path).ToUpperInvariant() is ".EXE" or ".COM" or ".CMD" or ".BAT"
            ? null
            : "Windows can run only .exe, .com, .cmd and .bat files. Call this file from a .cmd file";

    private static string? FindProblemOnUnix(string path)
    {
        if (Access(path, ExecuteAccess) != 0)
        {
            return $"the current user has no execute permission. Run: chmod +x {path}";
        }

        try
        {
            Span<byte> start = stackalloc byte[MaxFirstLineLength];
            using var file = File.OpenHandle(path);
            return FindProblemInScript(path, start[..RandomAccess.Read(file, start, 0)]);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The file may be executable without being readable.
            return null;
        }
    }

    private static string? FindProblemInScript(string path, ReadOnlySpan<byte> start)
    {
        if (start.StartsWith(ByteOrderMark))
        {
            return "it starts with a byte order mark (BOM), so it is not recognized as a script. Save it as UTF-8 without a BOM";
        }

        var end = start.IndexOf((byte)'\n');
        var line = Encoding.UTF8.GetString(end < 0 ? start : start[..end]);
        if (!line.StartsWith("#!", StringComparison.Ordinal))
        {
            return line.Any(character => char.IsControl(character) && character is not ('\r' or '\t'))
                ? null
                : "it is a text file without a shebang line, such as #!/bin/sh";
        }

        if (line.EndsWith('\r'))
        {
            return $"it has Windows line endings, so its interpreter cannot be found. Run: sed -i 's/\\r$//' {path}";
        }

        var words = line[2..].Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries);
        if (words is ["/usr/bin/env", [not '-', ..] name] && Find(name) is null)
        {
            return $"its interpreter '{name}' is not in PATH";
        }

        var interpreter = words.FirstOrDefault("");
        return File.Exists(interpreter) ? null : $"its interpreter '{interpreter}' does not exist";
    }

    [LibraryImport("libc", EntryPoint = "access", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Access(string path, int mode);
}
