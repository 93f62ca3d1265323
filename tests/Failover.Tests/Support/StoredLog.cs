using DotNext.Net.Cluster.Consensus.Raft;
using Failover.Configuration;
using Failover.Elections;
using Failover.Membership;
using Failover.Operations;
using Failover.Raft;
using Failover.Serialization;
using Failover.Sessions;

namespace Failover.Tests;

/// <summary>Writes data directories entry by entry, without running Raft.</summary>
internal static class StoredLog
{
    public static ConsensusSettings SettingsOf(string directory, params string[] voters) => new()
    {
        ClusterId = "shop",
        Self = voters[0],
        Members = voters.ToDictionary(name => name, System.Net.EndPoint (name) => new System.Net.DnsEndPoint(name, 7101)),
        DataDirectory = directory,
        Timing = Timing.Default,
    };

    public static VoterList SecondSet(params string[] voters) =>
        new(2, [.. voters.Select(name => new Voter(name, $"{name}:7101"))], new OperatorNote("ann", "planned", "k"));

    /// <summary>Writes one entry for each command, and commits the first <paramref name="committed"/> of them.</summary>
    public static async Task WriteAsync(ConsensusSettings settings, int committed, params Command[] commands)
    {
        var token = TestContext.Current.CancellationToken;
        var machine = new ConfigurationFence(
            new ClusterStateMachine(), ActiveConfiguration.AtStart(settings.Self, stored: null, startsAsNonVoter: false), _ => { });
        Exception? failure = null;
        await using (
            var log = await OpenLog.OpenAsync(settings, machine, TestEpochs.Create(), () => long.MaxValue, error => failure = error, token))
        {
            await ((IPersistentState)log.Storage).UpdateTermAsync(1, resetLastVote: true, token);
            foreach (var command in commands)
            {
                var content = EntryEnvelope.Seal(1, CoreCodec.Encode(new LogEntry(settings.Self, DateTimeOffset.UnixEpoch, [command])));
                var index = await log.Storage.AppendProposalAsync(new BinaryLogEntry { Term = 1, Content = content }, token);
                await log.Storage.FlushInBackgroundAsync(index);
                if (index <= committed)
                {
                    await log.Storage.CommitAllAsync();
                }
            }
        }

        Assert.Null(failure);
    }
}
