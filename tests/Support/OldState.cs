using System.Buffers;
using Failover.Elections;
using Failover.Operations;
using Failover.Serialization;
using Failover.Sessions;
using Failover.Storage;

namespace Failover.TestSupport;

/// <summary>
/// Generates the state of a cluster after many deployments: every election has a full history of replicas with two labels, and all of
/// those replicas have left.
/// </summary>
internal static class OldState
{
    private const int Replicas = 3;
    private static readonly DateTimeOffset Start = new(2025, 1, 1, 0, 0, 0, TimeSpan.Zero);

    public static ClusterState Create(IEnumerable<string> elections)
    {
        TermRecord[][] histories =
        [
            .. Enumerable.Range(0, Replicas)
                .Select(replica => Enumerable.Range(1, ElectionState.HistoryLength).Select(term => TermOf(replica, term)).ToArray()),
        ];
        return new ClusterState
        {
            Format = DataFormat.Latest,
            Origin = "0123456789abcdef0123456789abcdef",
            Index = 1_000,
            LastForgotten = ElectionState.HistoryLength,
            Elections = ElectionTable.Of(elections.Select((name, index) => new ElectionState
            {
                Name = name,
                Term = ElectionState.HistoryLength,
                Cause = VacancyCause.Goodbye,
                Since = Start.AddYears(1),
                History = [.. histories[index % Replicas]],
            })),
        };
    }

    /// <summary>Creates a data directory for each voter, named after it, and returns the size of the snapshot in bytes.</summary>
    public static long Store(string root, IReadOnlyDictionary<string, string> addresses, IEnumerable<string> elections)
    {
        var note = new OperatorNote("test", "generated", "old-state");
        var voters = new VoterList(VoterList.First + 1, [.. addresses.Select(voter => new Voter(voter.Key, voter.Value))], note);
        var state = Create(elections) with { Voters = voters };
        var snapshot = new EncodedState(state).ToSequence();
        foreach (var name in addresses.Keys)
        {
            var directory = Directory.CreateDirectory(Path.Combine(root, name));
            using var store = new VoterStore(directory.FullName, new FailoverOptions().ClusterId, name);
            store.Begin(voters, VoterList.First, new LogPosition(state.Index, 1), snapshot);
        }

        return snapshot.Length;
    }

    /// <summary>Returns the file name of a stopped voter's newest snapshot, after checking that it has the generated histories.</summary>
    /// <exception cref="InvalidDataException">An election's history differs.</exception>
    public static string Verify(string directory, IEnumerable<string> elections)
    {
        var log = new DirectoryFiles(new DirectoryFiles(directory).LogOf(VoterList.First + 1));
        var (file, bytes) = new SnapshotStore(log.Snapshots).LoadNewest()!.Value;
        var stored = StateCodec.Decode(new ReadOnlySequence<byte>(bytes)).Elections;
        var expected = Create(elections);
        var actual = expected with
        {
            Elections = ElectionTable.Of(
                expected.Elections.Values.Select(election => election with { History = stored[election.Name].History })),
        };
        return CoreCodec.Encode(actual).AsSpan().SequenceEqual(CoreCodec.Encode(expected))
            ? Path.GetFileName(file.Path)
            : throw new InvalidDataException($"The histories in {file.Path} have changed.");
    }

    private static TermRecord TermOf(int replica, int term)
    {
        var leader = new SessionId($"shop-workers-{term:x10}-x7k2{replica}", term);
        return new TermRecord(term, leader, VacancyCause.Goodbye, Start.AddDays(7 * term).AddTicks(1_234_567))
        {
            Labels = new Dictionary<string, string> { ["zone"] = $"eu-west-1{"abc"[replica]}", ["version"] = $"2.{term}.0" },
            VacantMs = 123.4567,
        };
    }
}
