using Failover.Configuration;
using Failover.Elections;
using Failover.Storage;

namespace Failover.Membership;

/// <summary>
/// Corrects the addresses in a stopped voter's data directory. Addresses play no part in the identity of a voter set, so this needs no
/// majority and leaves the log and the storage format as they are.
/// </summary>
internal static class AddressCorrection
{
    /// <summary>Applies the corrections. Returns why nothing was changed, or null.</summary>
    /// <param name="directory">The data directory of a voter.</param>
    /// <param name="addresses">The new <c>host:port</c> of each member.</param>
    /// <param name="isDryRun">Whether to check the corrections without writing them.</param>
    /// <exception cref="IOException">The file could not be written.</exception>
    /// <exception cref="UnauthorizedAccessException">This user may not write to the directory.</exception>
    public static string? Apply(string directory, IReadOnlyDictionary<string, string> addresses, bool isDryRun)
    {
        var files = new DirectoryFiles(directory);
        if (!File.Exists(files.Voters))
        {
            return "it records no addresses, because the voter set has never changed. Correct Failover:Members in the settings instead";
        }

        // A missing lock file is not created, because the member may run as another user who could not open it.
        var lockPath = DirectoryLock.PathIn(directory);
        using var held = File.Exists(lockPath) ? ExclusiveFile.TryOpen(lockPath, out _) : null;
        if (held is null && File.Exists(lockPath))
        {
            return "a process is using it. Stop that member first";
        }

        if (CheckedFile.Read(files.Voters, ConsensusJson.Default.VoterList) is not { } voters)
        {
            return "its voter set does not match its checksum";
        }

        if (addresses.Keys.FirstOrDefault(member => !voters.Has(member)) is { } unknown)
        {
            return $"'{unknown}' is not a voter. The voters are {string.Join(", ", voters.Names)}";
        }

        var corrected = voters with
        {
            Voters = [.. voters.Voters.Select(voter =>
                addresses.TryGetValue(voter.Name, out var address) ? voter with { Address = address, IsAddressGiven = true } : voter)],
        };
        if (corrected.Voters.GroupBy(Normalize, StringComparer.OrdinalIgnoreCase).FirstOrDefault(same => same.Count() > 1) is { } shared)
        {
            return $"{string.Join(" and ", shared.Select(voter => voter.Name))} would have the same address, {shared.Key}";
        }

        if (!isDryRun)
        {
            Write(files.Voters, corrected);
        }

        return null;
    }

    private static string Normalize(Voter voter) =>
        MemberAddress.TryParse(voter.Address, out var address, out _) ? EndPointText.Format(address.EndPoint) : voter.Address;

    private static void Write(string path, VoterList voters)
    {
        CheckedFile.Write(path, voters, ConsensusJson.Default.VoterList);
        if (!OperatingSystem.IsWindows())
        {
            // The file now belongs to this user, and the member may run as another.
            File.SetUnixFileMode(path, File.GetUnixFileMode(path) | UnixFileMode.GroupRead | UnixFileMode.OtherRead);
        }
    }
}
