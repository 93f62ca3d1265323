using System.Net;
using System.Text.Json;
using Failover.Configuration;
using Failover.Elections;
using Failover.Sessions;
using Failover.Storage;

namespace Failover.Membership;

/// <summary>
/// Determines what a data directory contains and whether its member would start. It opens a copy as the member would, so the directory is
/// not changed (docs/design/storage.md).
/// </summary>
/// <remarks>Failures of the copy or of access are reported separately, because only the data can justify replacing a directory.</remarks>
internal static class DirectoryExamination
{
    /// <summary>The files that a directory may contain and still count as empty.</summary>
    private static readonly string[] IgnoredEntries =
    [
        "lock", "lock.holder", "recover", "recover.rejected", "rejoin", "progress", "progress.new", "member.new", "lost+found",
        "audit.jsonl", // The deployment files keep the audit file in the data directory.
    ];

    /// <summary>Examines any directory. If a process is using it, only its metadata files are read.</summary>
    public static async Task<DirectoryReport> ReadAsync(string directory, TimeProvider timeProvider, CancellationToken cancellationToken)
    {
        var files = new DirectoryFiles(Path.GetFullPath(directory));
        var report = new DirectoryReport { Directory = files.Root, Condition = DirectoryCondition.Empty };
        try
        {
            DirectoryAccess.Check(files);
            if (!Directory.Exists(files.Root))
            {
                return report with
                {
                    Condition = DirectoryCondition.Missing,
                    Problem = File.Exists(files.Root) ? "it is a file" : "there is no such directory",
                };
            }

            report = report with
            {
                UsedBy = DirectoryLock.FindHolder(files.Root),
                Recover = File.Exists(files.Recover)
                    ? (await File.ReadAllTextAsync(files.Recover, cancellationToken).ConfigureAwait(false)).Trim()
                    : null,
                IsRejoining = File.Exists(files.Rejoin),
            };
            return HoldsData(files)
                ? await ReadDataAsync(report, files, timeProvider, cancellationToken).ConfigureAwait(false)
                : ReadOther(report, files);
        }
        catch (Exception error) when (error is ExaminationException or IOException or UnauthorizedAccessException)
        {
            var advice = error is UnauthorizedAccessException ? " Run this command as the member's user or as an administrator." : "";
            return report with { Condition = DirectoryCondition.Refused, Problem = $"{error.Message.TrimEnd('.')}.{advice}" };
        }
        catch (Exception error) when (error is InvalidDataException or JsonException)
        {
            return report with { Condition = DirectoryCondition.TooNew, Problem = error.Message };
        }
    }

    /// <summary>Reads the member record and locates the log. Returns null if the record is missing or damaged.</summary>
    public static MemberRecord? FindRecord(DirectoryFiles files, out DirectoryFiles current, out VoterList? voters)
    {
        voters = File.Exists(files.Voters) ? CheckedFile.Read(files.Voters, ConsensusJson.Default.VoterList) : null;
        current = voters is null ? files : new DirectoryFiles(files.LogOf(voters.Generation));
        return File.Exists(current.Record) ? CheckedFile.Read(current.Record, ConsensusJson.Default.MemberRecord) : null;
    }

    private static bool HoldsData(DirectoryFiles files) =>
        File.Exists(files.Record) || File.Exists(files.Voters) || Directory.Exists(files.Raft) || new SnapshotStore(files.Snapshots).Exists;

    private static DirectoryReport ReadOther(DirectoryReport report, DirectoryFiles files)
    {
        if (report.UsedBy is not null)
        {
            return report with { Condition = DirectoryCondition.InUse };
        }

        if (Directory.EnumerateFileSystemEntries(files.Root).All(path => IgnoredEntries.Contains(Path.GetFileName(path))))
        {
            return report;
        }

        var below = Directory.EnumerateDirectories(files.Root).Where(folder => HoldsData(new DirectoryFiles(folder)))
            .Order(StringComparer.Ordinal);
        return report with
        {
            Condition = DirectoryCondition.Foreign,
            Problem = below.FirstOrDefault() is { } nested
                ? $"it is not a member's data directory, but {nested} is one"
                : "it is not a member's data directory",
        };
    }

    private static async Task<DirectoryReport> ReadDataAsync(
        DirectoryReport report, DirectoryFiles files, TimeProvider timeProvider, CancellationToken cancellationToken)
    {
        var stored = files.FindStored();
        report = ReadRecords(report, files) with { Bytes = stored.Sum(Measure) };
        if (report.UsedBy is not null)
        {
            return report with { Condition = DirectoryCondition.InUse };
        }

        using var copy = DirectoryCopy.Of(stored, target: null, cancellationToken);
        if (DirectoryLock.FindHolder(files.Root) is { } holder)
        {
            // The member started during the copy, so the copy may be inconsistent.
            return report with { Condition = DirectoryCondition.InUse, UsedBy = holder };
        }

        try
        {
            return await OpenAsync(report, copy.Path, timeProvider, cancellationToken).ConfigureAwait(false);
        }
        catch (Exception error) when (StorageErrors.IsSystemError(error.GetBaseException()))
        {
            // Only the copy is open, so this is a failure of the temporary directory.
            throw ExaminationException.OfTemporaryDirectory(error.GetBaseException().Message, error);
        }
        catch (DataDirectoryException error)
        {
            // A snapshot that matches its checksum is not damaged.
            var isTooNew = error.InnerException is InvalidDataException
                && error.FilePath.EndsWith(SnapshotStore.Extension, StringComparison.Ordinal);
            var original = copy.Attribute(error, files.Root);
            return report with
            {
                Condition = isTooNew ? DirectoryCondition.TooNew : DirectoryCondition.Unfit,
                File = original.FilePath,
                Problem = original.Message,
            };
        }
    }

    /// <summary>Reads the metadata files, which the member may be writing concurrently.</summary>
    private static DirectoryReport ReadRecords(DirectoryReport report, DirectoryFiles files)
    {
        var record = FindRecord(files, out var current, out var voters);
        var hardState = File.Exists(current.HardState)
            ? HardStateFile.Read(current.HardState) ?? HardStateFile.Read(current.HardState)
            : null;
        var progress = File.Exists(current.Progress) ? ProgressFile.Read(current.Progress) ?? ProgressFile.Read(current.Progress) : null;
        return report with
        {
            Cluster = record?.ClusterId,
            Member = record?.Member,
            Format = File.Exists(files.Voters) ? DataFormat.WithVoterSet : DataFormat.Initial,
            List = voters?.Generation ?? VoterList.First,
            Voters = record?.Members ?? [],
            RaftTerm = Math.Max(record?.RaftTerm ?? 0, hardState?.RaftTerm ?? 0),
            LastIndex = progress?.LastIndex ?? 0,
            Newest = record?.Epochs[^1],
            IsRemoved = File.Exists(current.Removed),
            IsAbandoned = File.Exists(files.Abandoned),
            IsRejoining = report.IsRejoining || File.Exists(current.Rejoin),
        };
    }

    private static async Task<DirectoryReport> OpenAsync(
        DirectoryReport report, string path, TimeProvider timeProvider, CancellationToken cancellationToken)
    {
        // Any name will do, because opening the log detects a damaged record.
        var self = report.Member ?? ClusterSettings.StandaloneMember;
        using var store = new VoterStore(path, report.Cluster ?? "", self);
        var generation = store.Open()?.Generation ?? VoterList.First;
        var nowhere = new IPEndPoint(IPAddress.None, 0);
        var settings = new ConsensusSettings
        {
            ClusterId = report.Cluster ?? "",
            Self = self,
            Members = report.Voters.ToDictionary(name => name, EndPoint (_) => nowhere),
            DataDirectory = store.PathOf(generation),
            Timing = Timing.Default,
        };
        var stored = await StoredState.ReadAsync(settings, generation, timeProvider, cancellationToken).ConfigureAwait(false);
        var (state, last, raftTerm) = stored;
        return report with
        {
            Condition = DirectoryCondition.Usable,
            Format = Math.Max(report.Format, state.Format),
            IsFormatExact = true,
            List = stored.AtStart.Generation,
            Voters = [.. stored.AtStart.VotersOr(report.Voters)],
            ProposedVoters = state.Generation > stored.AtStart.Generation ? [.. state.VotersOr([])] : null,
            RaftTerm = raftTerm,
            LastIndex = last.Index,
            LastRaftTerm = last.RaftTerm,
            LastRecordAt = state.Audit.Records is [.., var newest] ? newest.At : null,
            Elections = ElectionStatusMapping.Elections(state),
            Origin = state.Origin,
            TermFloor = state.LowestTerm,
            IsChanging = state.Voters is { IsSettled: false },
        };
    }

    private static long Measure(string path) => File.Exists(path) ? new FileInfo(path).Length : DiskSpace.Used(path);
}
