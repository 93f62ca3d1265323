using System.Collections.Immutable;
using Failover.Elections;

namespace Failover.Sessions;

/// <summary>
/// Sends this member's registrations and positions to the coordinator. Changed positions are sent with the next renewal, so frequent
/// reports add no traffic.
/// </summary>
internal sealed class CandidacyReports(MemberSettings settings, CoordinatorChannel channel, Action<SessionOutput> output)
{
    private const int RegistrationsPerMessage = 250;

    private readonly SortedDictionary<string, long> _positions = new(StringComparer.Ordinal);
    private readonly SortedSet<string> _changed = new(StringComparer.Ordinal);

    public void SetPosition(string election, long position)
    {
        if (!_positions.TryGetValue(election, out var known) || known != position)
        {
            _positions[election] = position;
            _changed.Add(election);
        }
    }

    public void SendAll()
    {
        SendPartitionSets();
        var sent = 0;
        do
        {
            var batch = settings.Registrations.Skip(sent).Take(RegistrationsPerMessage).ToImmutableArray();
            sent += batch.Length;
            channel.SendIfOpen(new SessionMessage.Registrations(batch) { IsLast = sent == settings.Registrations.Length });
        }
        while (sent < settings.Registrations.Length);

        foreach (var (election, position) in _positions)
        {
            channel.SendIfOpen(new SessionMessage.Position(election, position));
        }
    }

    public void SendChanged()
    {
        foreach (var election in _changed)
        {
            channel.SendIfOpen(new SessionMessage.Position(election, _positions[election]));
        }

        _changed.Clear();
    }

    private void SendPartitionSets()
    {
        if (channel.MaxFormat < DataFormat.Latest)
        {
            foreach (var set in settings.PartitionSets)
            {
                output(new SessionOutput.RegistrationRejected(set.Settings.Election, DataFormat.DescribeOlder([channel.Coordinator!])));
            }

            return;
        }

        foreach (var batch in settings.PartitionSets.Chunk(RegistrationsPerMessage))
        {
            channel.SendIfOpen(new SessionMessage.Registrations([]) { PartitionSets = batch });
        }
    }
}
