using System.Diagnostics;
using System.Text.RegularExpressions;
using Samples.Tests.Deployment;

namespace Samples.Tests.TaskDispatch;

/// <summary>The lesson's exercise in which students explain a startup error.</summary>
public sealed class LessonExerciseTests
{
    [Fact]
    public async Task The_printed_command_fails_only_because_of_the_renewal_interval()
    {
        var lesson = await File.ReadAllTextAsync(
            Path.Combine(Repository.Root, "docs/teaching/lesson.md"), TestContext.Current.CancellationToken);
        var arguments = Regex.Match(lesson, "--project samples/TaskDispatch -- ([^`]+)`").Groups[1].Value.Split(' ');
        var program = RunningSample.PathOf("TaskDispatch");
        using var folder = new TempDirectory();
        File.Copy(Path.Combine(Repository.Root, "samples/TaskDispatch/appsettings.json"), folder.PathOf("appsettings.json"));

        await using var sample = new ShellSession(
            new ProcessStartInfo("dotnet", [program, .. arguments]) { WorkingDirectory = folder.FullName });

        Assert.Equal(2, await sample.WaitAsync(TimeSpan.FromMinutes(2)));
        Assert.Contains("Failover:RenewalInterval", sample.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("Failover:Members", sample.Output, StringComparison.Ordinal);
    }
}
