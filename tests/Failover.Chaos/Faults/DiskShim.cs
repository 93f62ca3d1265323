using System.IO.MemoryMappedFiles;
using Failover.Testing;

namespace Failover.Chaos.Faults;

/// <summary>Intercepts a member's disk I/O; see <c>disk-shim.c</c>.</summary>
internal sealed class DiskShim : IDisposable
{
    private const int ControlBytes = 3 * sizeof(int);

    private readonly MemoryMappedFile _file;
    private readonly MemoryMappedViewAccessor _control;

    /// <summary>Takes the paths of the compiled shim, of its control file, and of the directory to intercept.</summary>
    public DiskShim(string library, string control, string directory)
    {
        File.WriteAllBytes(control, new byte[ControlBytes]);
        _file = MemoryMappedFile.CreateFromFile(control, FileMode.Open, mapName: null, ControlBytes);
        _control = _file.CreateViewAccessor(0, ControlBytes);
        var searchPath = Environment.GetEnvironmentVariable("LD_LIBRARY_PATH");
        Surroundings = new ProcessSurroundings
        {
            Environment = new Dictionary<string, string>
            {
                // The loader splits LD_PRELOAD at spaces, but not LD_LIBRARY_PATH.
                ["LD_PRELOAD"] = Path.GetFileName(library),
                ["LD_LIBRARY_PATH"] = $"{Path.GetDirectoryName(library)}:{searchPath}".TrimEnd(':'),
                ["FAILOVER_SHIM_CONTROL"] = control,
                ["FAILOVER_SHIM_DIRECTORY"] = directory,
            },
        };
    }

    /// <summary>The environment that loads the shim into a process.</summary>
    public ProcessSurroundings Surroundings { get; }

    /// <summary>The number of calls that have failed since the fault was set.</summary>
    public int Failures => _control.ReadInt32(2 * sizeof(int));

    /// <summary>Returns why the shim cannot be compiled here, or null.</summary>
    public static string? SkipReason() =>
        OperatingSystem.IsLinux() && Shell.Has("cc") ? null : "Disk faults require Linux and a C compiler (package gcc).";

    public static async Task<string> CompileAsync(string directory)
    {
        var source = Path.Combine(AppContext.BaseDirectory, "disk-shim.c");
        var library = Path.Combine(directory, "disk-shim.so");
        await Shell.RunAsync(["cc", "-O2", "-shared", "-fPIC", "-o", library, source, "-ldl"]);
        return library;
    }

    /// <summary>
    /// Starts a fault. <paramref name="number"/> is the delay in milliseconds, or the number of calls that succeed before one fails.
    /// </summary>
    public void Set(DiskMode mode, int number = 0)
    {
        _control.Write(2 * sizeof(int), 0);
        _control.Write(sizeof(int), number);
        _control.Write(0, (int)mode);
    }

    /// <summary>Ends the fault. <see cref="Failures"/> is not reset, so that no concurrent failure is missed.</summary>
    public void Heal() => _control.Write(0, (int)DiskMode.Healthy);

    public void Dispose()
    {
        _control.Dispose();
        _file.Dispose();
    }
}
