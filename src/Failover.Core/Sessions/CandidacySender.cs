using Failover.Elections;
using Failover.Shared;

namespace Failover.Sessions;

/// <summary>
/// Sends registrations and leaves in batches, and records what the current coordinator has rejected or does not support.
/// </summary>
internal sealed class CandidacySender(MemberSettings settings, CoordinatorChannel channel, Action<SessionOutput> output)
{
    private const int ItemsPerMessage = 250;

    /// <summary>The reasons, by election or whole group.</summary>
    private readonly Dictionary<string, string> _rejections = [];

    public string? FindRejection(string name) => _rejections.GetValueOrDefault(name);

    public void RecordRejection(string name, string reason) => _rejections[name] = reason;

    public void ForgetRejection(string name) => _rejections.Remove(name);

    public void ForgetRejections() => _rejections.Clear();

    public void SendRegistrations(IEnumerable<Registration> registrations, bool isLast)
    {
        if (!channel.IsOpen)
        {
            return;
        }

        Registration[][] batches = [.. SelectSupported(registrations).Chunk(ItemsPerMessage)];
        if (batches.Length == 0 && isLast)
        {
            batches = [[]];
        }

        foreach (var (index, batch) in batches.Index())
        {
            channel.Send(new SessionMessage.Registrations([.. batch]) { IsLast = isLast && index == batches.Length - 1 });
        }
    }

    public void SendLeaves(IEnumerable<string> elections)
    {
        if (!channel.IsOpen || channel.MaxFormat < DataFormat.WithGroups)
        {
            return;
        }

        foreach (var batch in elections.Chunk(ItemsPerMessage))
        {
            channel.Send(new SessionMessage.Leave([.. batch]));
        }
    }

    public void SendPartitionSets()
    {
        if (channel.MaxFormat < DataFormat.WithRemovals)
        {
            foreach (var set in settings.PartitionSets)
            {
                output(new SessionOutput.RegistrationRejected(set.Settings.Election, DataFormat.DescribeOlder([channel.Coordinator!])));
            }

            return;
        }

        foreach (var batch in settings.PartitionSets.Chunk(ItemsPerMessage))
        {
            channel.SendIfOpen(new SessionMessage.Registrations([]) { PartitionSets = batch });
        }
    }

    /// <summary>A coordinator without groups would reject their names as malformed, so each group is rejected here, once.</summary>
    private List<Registration> SelectSupported(IEnumerable<Registration> registrations)
    {
        List<Registration> supported = [];
        foreach (var registration in registrations)
        {
            if (channel.MaxFormat >= DataFormat.WithGroups || NameSyntax.GroupOf(registration.Election) is not { } group)
            {
                supported.Add(registration);
                continue;
            }

            var name = NameSyntax.AllOf(group);
            if (!_rejections.ContainsKey(name))
            {
                _rejections[name] = DataFormat.DescribeOlder([channel.Coordinator!], DataFormat.WithGroups);
                output(new SessionOutput.RegistrationRejected(name, _rejections[name]));
            }
        }

        return supported;
    }
}
