namespace Failover.ReleaseTests.Packages;

/// <summary>Tests that every setting works in every publishing mode.</summary>
[Collection<PackedFeed>]
public sealed class PublishTests(PackedFeed packages)
{
    /// <summary>Publishing is slow, so one program covers both trimming and ReadyToRun, and another covers Native AOT.</summary>
    [CiTheory]
    [ExtraBuilds]
    [InlineData("PublishAot")]
    [InlineData("PublishTrimmed", "PublishReadyToRun")]
    public async Task A_published_program_reads_every_setting_and_runs_a_loop(params string[] forms)
    {
        Assert.SkipUnless(HasLinker || !forms.Contains("PublishAot"), "Native AOT requires clang or gcc for linking");
        var consumer = packages.CreateConsumer(forms[0]);
        var output = Path.Combine(consumer, "published");

        var log = await DotNet.RunAsync(
            consumer,
            ["publish", "-c", "Release", "--use-current-runtime", "--self-contained", "-o", output, "-p:TrimmerSingleWarn=false", .. forms.Select(form => $"-p:{form}=true")]);
        var printed = await DotNet.RunProgramAsync(
            Path.Combine(output, OperatingSystem.IsWindows() ? "Consumer.exe" : "Consumer"),
            consumer,
            "--environment=Development",
            $"--Failover:DataDirectory={Path.Combine(consumer, "data")}");

        Assert.DoesNotContain("warning", log, StringComparison.Ordinal);
        Assert.Contains("leading dispatcher, held: True", printed, StringComparison.Ordinal);
        Assert.Contains("a round of Poller failed", printed, StringComparison.Ordinal);
        Assert.Contains("third round of shards.0", printed, StringComparison.Ordinal);
    }

    /// <summary>On Windows, the SDK looks for Visual Studio and reports missing tools itself.</summary>
    private static bool HasLinker => OperatingSystem.IsWindows() || (Environment.GetEnvironmentVariable("PATH") ?? "")
        .Split(Path.PathSeparator)
        .Any(directory => File.Exists(Path.Combine(directory, "clang")) || File.Exists(Path.Combine(directory, "gcc")));
}
