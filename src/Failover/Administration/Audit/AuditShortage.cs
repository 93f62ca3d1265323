namespace Failover.Administration;

/// <summary>An audit file that must not grow, because the data directory needs the rest of the volume.</summary>
internal sealed record AuditShortage(string Path, long FreeBytes, long ReservedBytes)
{
    private const double MiB = 1024 * 1024;

    public string Describe() =>
        $"The volume of '{Path}' has {Math.Floor(FreeBytes / MiB)} MiB free, and {Math.Ceiling(ReservedBytes / MiB)} MiB are reserved " +
        "for the data directory. Move the file to another volume, free other space, or enlarge this volume. " +
        "Do not restart the member first, because it buffers the unwritten records in memory.";
}
