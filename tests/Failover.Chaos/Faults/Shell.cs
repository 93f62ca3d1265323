using System.ComponentModel;
using System.Diagnostics;

namespace Failover.Chaos.Faults;

/// <summary>Runs operating system commands.</summary>
internal static class Shell
{
    /// <summary>Splits the command at its spaces, so it must not contain a path.</summary>
    public static Task RunAsync(string command, string? input = null) => RunAsync(command.Split(' '), input);

    /// <summary>Runs a command. If it fails, throws <see cref="ShellException"/> with its output.</summary>
    public static async Task RunAsync(string[] words, string? input = null)
    {
        var (code, text) = await TryAsync(words, input);
        if (code != 0)
        {
            throw new ShellException($"'{string.Join(' ', words)}' failed with {code}: {text}");
        }
    }

    /// <summary>Splits the command at its spaces, so it must not contain a path.</summary>
    public static Task<(int Code, string Text)> TryAsync(string command) => TryAsync(command.Split(' '));

    /// <summary>Runs a command, and returns its exit code and output.</summary>
    public static async Task<(int Code, string Text)> TryAsync(string[] words, string? input = null)
    {
        var start = new ProcessStartInfo(words[0], words[1..])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        try
        {
            using var process = Process.Start(start)!;
            var output = process.StandardOutput.ReadToEndAsync();
            var errors = process.StandardError.ReadToEndAsync();
            await process.StandardInput.WriteAsync(input);
            process.StandardInput.Close();
            await process.WaitForExitAsync();
            return (process.ExitCode, await output + await errors);
        }
        catch (Win32Exception missing)
        {
            return (127, missing.Message);
        }
    }

    public static bool Has(string command) =>
        (Environment.GetEnvironmentVariable("PATH") ?? "").Split(':').Append("/usr/sbin").Append("/sbin")
            .Any(directory => File.Exists(Path.Combine(directory, command)));
}
