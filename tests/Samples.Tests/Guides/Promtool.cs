using System.ComponentModel;
using System.Diagnostics;

namespace Samples.Tests.Guides;

/// <summary>Runs Prometheus's own tool for unit tests of rules and queries.</summary>
internal static class Promtool
{
    /// <summary>Asserts that the folder's <c>test.yaml</c> passes. Skips the test if the tool is not installed.</summary>
    public static async Task TestAsync(string folder)
    {
        var token = TestContext.Current.CancellationToken;
        using var promtool = Start(folder);
        Assert.SkipWhen(promtool is null, "promtool is not installed (package prometheus).");
        var text = await promtool.StandardOutput.ReadToEndAsync(token) + await promtool.StandardError.ReadToEndAsync(token);
        await promtool.WaitForExitAsync(token);
        Assert.True(promtool.ExitCode == 0, text);
    }

    private static Process? Start(string folder)
    {
        try
        {
            return Process.Start(new ProcessStartInfo("promtool", ["test", "rules", "test.yaml"])
            {
                WorkingDirectory = folder,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            });
        }
        catch (Win32Exception)
        {
            return null;
        }
    }
}
