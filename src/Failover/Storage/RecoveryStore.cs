using Failover.Transport;

namespace Failover.Storage;

/// <summary>The files of a data directory that concern recoveries.</summary>
internal sealed class RecoveryStore(string path)
{
    private readonly DirectoryFiles _files = new(path);

    /// <inheritdoc cref="DirectoryFiles.RecoveryCopy"/>
    /// <remarks>Not in the temporary directory, which a container may lack.</remarks>
    public string CopyPath => _files.RecoveryCopy;

    /// <summary>Returns the operator's pending request, or null.</summary>
    /// <exception cref="DataDirectoryException">The file has an invalid option.</exception>
    public RecoveryRequest? FindRequest()
    {
        try
        {
            return File.Exists(_files.Recover) ? RecoveryRequest.Parse(File.ReadAllText(_files.Recover)) : null;
        }
        catch (FormatException error)
        {
            throw new DataDirectoryException(path, _files.Recover, $"{_files.Recover}: {error.Message}. Correct the file, or delete it.");
        }
    }

    /// <summary>Sets the request aside, so that a restart loop cannot repeat it until the peers happen to be down.</summary>
    /// <param name="reason">Why it is rejected, as complete sentences.</param>
    /// <returns>The error that ends the start.</returns>
    public DataDirectoryException Reject(string reason)
    {
        File.Move(_files.Recover, _files.RejectedRecovery, overwrite: true);
        DiskFlush.Directory(path);
        return new DataDirectoryException(
            path,
            _files.Recover,
            $"The recovery of {path} was rejected. {reason} The request was moved to {_files.RejectedRecovery}, so the next start is an " +
            "ordinary one. See docs/operations/disaster-recovery.md.");
    }

    /// <summary>
    /// Records the addresses of the voters that a recovery leaves behind. Call it before the voter set that lists them is replaced.
    /// </summary>
    public void AddFormerVoters(IEnumerable<string> addresses) =>
        CheckedFile.Write(_files.FormerVoters, [.. ReadFormerVoters().Union(addresses)], ConsensusJson.Default.StringArray);

    /// <summary>
    /// Completes a recovery whose log is on disk. The request is deleted last, so a crash before that repeats the recovery.
    /// </summary>
    public void Complete()
    {
        ForgetAbandonment();
        DurableFile.Delete(_files.RejectedRecovery);
        DurableFile.Delete(_files.Recover);
    }

    /// <summary>Returns the addresses of the voters that this member's recoveries have left behind.</summary>
    public string[] ReadFormerVoters() =>
        (File.Exists(_files.FormerVoters) ? CheckedFile.Read(_files.FormerVoters, ConsensusJson.Default.StringArray) : null) ?? [];

    /// <summary>Returns the recovery that is known to have replaced the history in this directory, or null.</summary>
    /// <exception cref="DataDirectoryException">The file is damaged.</exception>
    public Abandonment? FindAbandonment() => !File.Exists(_files.Abandoned)
        ? null
        : CheckedFile.Read(_files.Abandoned, ConsensusJson.Default.Abandonment) ?? throw new DataDirectoryException(
            path,
            _files.Abandoned,
            $"{_files.Abandoned} does not match its checksum. The file records that a recovery has replaced the history in this " +
            "directory. See docs/operations/disaster-recovery.md.");

    /// <summary>Records that a recovery has replaced the history in this directory. Nothing else in it changes.</summary>
    public void Abandon(Abandonment abandonment) => CheckedFile.Write(_files.Abandoned, abandonment, ConsensusJson.Default.Abandonment);

    /// <summary>Deletes that record, because the directory continues with another history.</summary>
    public void ForgetAbandonment() => DurableFile.Delete(_files.Abandoned);
}
