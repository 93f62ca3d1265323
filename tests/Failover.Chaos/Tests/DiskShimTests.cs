using Failover.Chaos.Faults;

namespace Failover.Chaos.Tests;

public sealed class DiskShimTests : IDisposable
{
    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("failover chaos shim ");

    [Fact]
    public async Task The_shim_compiles_and_fails_a_write_in_a_path_with_spaces()
    {
        Assert.SkipWhen(DiskShim.SkipReason() is not null, DiskShim.SkipReason() ?? "");
        var path = _directory.FullName;
        using var shim = new DiskShim(await DiskShim.CompileAsync(path), Path.Combine(path, "control"), path);
        var variables = shim.Surroundings.Environment.Select(variable => $"{variable.Key}={variable.Value}");
        shim.Set(DiskMode.Failing);

        var (code, text) = await Shell.TryAsync(["env", .. variables, "dd", "if=/dev/zero", $"of={path}/data", "count=1"]);

        Assert.True(shim.Failures > 0, text);
        Assert.NotEqual(0, code);
    }

    public void Dispose() => _directory.Delete(recursive: true);
}
