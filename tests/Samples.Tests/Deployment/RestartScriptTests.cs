using System.Diagnostics;

namespace Samples.Tests.Deployment;

/// <summary>Runs <c>restart.sh</c> with shell functions in place of <c>kubectl</c> and <c>sleep</c>.</summary>
public sealed class RestartScriptTests
{
    private const string Fakes = """
        sleep() { :; }
        kubectl() {
          case $1 in
            get) echo 3 ;;
            wait) [ "$3" != "pod/$DOWN" ] ;;
            delete) echo "$3" ;;
          esac
        }
        . "$0"
        """;

    [Theory]
    [InlineData("none", 0, "shop-2\nshop-1\nshop-0\n")]
    [InlineData("shop-0", 1, "")]
    [InlineData("shop-2", 1, "shop-2\n")]
    public async Task A_pod_is_deleted_only_while_all_others_are_ready(string down, int exitCode, string deleted)
    {
        Requires.Unix("a POSIX shell");
        var start = new ProcessStartInfo("/bin/sh", ["-c", Fakes, Path.Combine(AppContext.BaseDirectory, "deploy/kubernetes/restart.sh")])
        {
            Environment = { ["DOWN"] = down },
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };

        using var script = Process.Start(start)!;
        var output = await script.StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken);
        await script.WaitForExitAsync(TestContext.Current.CancellationToken);

        Assert.Equal((exitCode, deleted), (script.ExitCode, output));
    }
}
