using System.Collections.Immutable;
using Failover.Configuration;

namespace Failover.Transport;

/// <summary>
/// The missing links that voters report to each other in their handshakes (docs/design/failure-detection.md). A report has one bit for
/// each voter, in the order of their names. Thread-safe.
/// </summary>
internal sealed class LinkReports
{
    /// <summary>How many calls of <see cref="Age"/> a report survives unless its sender repeats it.</summary>
    public const int MaxAge = 5;

    private const int MaxVoters = 8 * sizeof(ushort);

    private readonly Lock _gate = new();
    private readonly Dictionary<string, Report> _received = new(StringComparer.Ordinal);

    /// <summary>The voters that this member reports.</summary>
    public IReadOnlyList<string> Own
    {
        get => Volatile.Read(ref field);
        set => Volatile.Write(ref field, value);
    } = [];

    /// <summary>The voters that the other voters report, by sender. Senders that report none are omitted.</summary>
    public ImmutableDictionary<string, IReadOnlyList<string>> Received
    {
        get
        {
            lock (_gate)
            {
                return _received.ToImmutableDictionary(report => report.Key, report => report.Value.Voters, StringComparer.Ordinal);
            }
        }
    }

    /// <summary>Returns <see cref="Own"/> for a handshake.</summary>
    public ushort Encode(VoterConfiguration voters)
    {
        var own = Own;
        return own.Count == 0 ? default : (ushort)NamesOf(voters).Select((voter, bit) => own.Contains(voter) ? 1 << bit : 0).Sum();
    }

    /// <summary>Replaces the report of a sender that has the same voter set.</summary>
    public void Receive(string sender, ushort bits, VoterConfiguration voters)
    {
        lock (_gate)
        {
            if (bits == 0)
            {
                _received.Remove(sender);
                return;
            }

            _received[sender] = new Report([.. NamesOf(voters).Where((_, bit) => (bits & (1 << bit)) != 0)], Age: 0);
        }
    }

    /// <summary>Discards the reports that are no longer repeated.</summary>
    public void Age()
    {
        lock (_gate)
        {
            foreach (var (sender, report) in _received.ToArray())
            {
                if (report.Age < MaxAge)
                {
                    _received[sender] = report with { Age = report.Age + 1 };
                }
                else
                {
                    _received.Remove(sender);
                }
            }
        }
    }

    private static IEnumerable<string> NamesOf(VoterConfiguration voters) =>
        voters.Members.Keys.Order(StringComparer.Ordinal).Take(MaxVoters);

    private sealed record Report(IReadOnlyList<string> Voters, int Age);
}
