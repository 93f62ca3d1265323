using Failover.Chaos.Faults;

namespace Failover.Chaos.Tests;

public sealed class ReadyToRunBuildTests : IDisposable
{
    private readonly DirectoryInfo _output = Directory.CreateTempSubdirectory("failover-chaos-build-");

    [CiFact]
    public async Task Without_the_runtime_of_the_SDK_the_step_is_skipped_and_its_old_output_is_deleted()
    {
        Requires.Unix("the ReadyToRun build of the members");
        Requires.Sdk("MSBuild");
        var project = Path.Combine(Repository.Root, "tests", "Programs", "TaskDispatch.Ahead");
        var outdated = Path.Combine(_output.CreateSubdirectory("ahead").FullName, "TaskDispatch.dll");
        await File.WriteAllTextAsync(outdated, "", TestContext.Current.CancellationToken);
        string[] properties = ["-p:BundledNETCoreAppPackageVersion=11.0.9999", $"-p:OutDir={_output.FullName}/"];

        var (code, text) = await Shell.TryAsync(["dotnet", "msbuild", project, "-t:FindMembersAssemblies", "-nr:false", .. properties]);

        Assert.True(code == 0, text);
        Assert.False(File.Exists(outdated));
    }

    public void Dispose() => _output.Delete(recursive: true);
}
