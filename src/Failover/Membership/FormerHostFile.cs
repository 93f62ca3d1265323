using Failover.Configuration;
using Failover.Storage;

namespace Failover.Membership;

/// <summary>
/// Persists <see cref="VoterConfiguration.FormerHosts"/>, so that a removed voter's certificate stays valid across restarts. Losing it
/// affects only certificates without the cluster's URI, so a failure never stops the member.
/// </summary>
internal sealed class FormerHostFile(string directory, CurrentVoters voters)
{
    private readonly string _path = Path.Combine(directory, "former-hosts");
    private Dictionary<string, string> _saved = [];

    public void Load()
    {
        try
        {
            _saved = (File.Exists(_path) ? CheckedFile.Read(_path, ConsensusJson.Default.DictionaryStringString) : null) ?? [];
            voters.Update(current => current.WithHosts(_saved));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The voters in the settings are still known, and the next save replaces the file.
        }
    }

    /// <summary>
    /// Writes the file if the former voters have changed. Call it only while this member is a voter and owns the directory.
    /// </summary>
    public async Task SaveAsync()
    {
        var former = voters.Value.FormerHosts.ToDictionary();
        try
        {
            if (former.Except(_saved).Any())
            {
                await DiskThreads.RunAsync(() => CheckedFile.Write(_path, former, ConsensusJson.Default.DictionaryStringString))
                    .ConfigureAwait(false);
                _saved = former;
            }
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The next call tries again, and the Raft log reports a failing disk.
        }
    }
}
