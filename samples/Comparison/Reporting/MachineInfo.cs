using System.Globalization;
using System.Runtime.InteropServices;

namespace Comparison.Reporting;

/// <summary>Describes the machine that ran the measurements in one sentence.</summary>
internal static class MachineInfo
{
    private const string ProcessorFile = "/proc/cpuinfo";

    public static string Describe() => string.Create(
        CultureInfo.InvariantCulture,
        $"{Environment.ProcessorCount} CPU cores{Processor()}, {GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / 1e9:F0} GB, " +
        $"{RuntimeInformation.OSDescription}, {RuntimeInformation.FrameworkDescription}.");

    /// <summary>The CPU model, if the system reports it.</summary>
    private static string Processor()
    {
        const string Key = "model name";
        var line = File.Exists(ProcessorFile)
            ? File.ReadLines(ProcessorFile).FirstOrDefault(line => line.StartsWith(Key, StringComparison.Ordinal))
            : null;
        return line is null ? "" : $" ({line[(line.IndexOf(':', StringComparison.Ordinal) + 1)..].Trim()})";
    }
}
