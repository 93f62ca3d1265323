using Failover.Elections;
using Failover.Sessions;

namespace Failover.Coordination.Members;

/// <summary>
/// Rule 6: detects crashed processes. Every voter keeps an idle connection to each other member's process, because a future coordinator may
/// have to confirm a crash that happened before it was elected.
/// </summary>
/// <remarks>
/// Nothing is sent on an idle connection, so a host that takes over the address cannot reset it; only the original host or an intermediary
/// can close it. To rule out the intermediary, a subsequent probe must find the process gone. The probe alone would prove nothing, because
/// the address may have moved to another host.
/// </remarks>
internal sealed class ProcessWatch(CoordinatorSettings settings, Outbox outbox)
{
    /// <summary>The processes for which a <c>Watch</c> was output, and no <c>Unwatch</c> yet.</summary>
    private readonly Dictionary<ProcessAddress, Findings> _processes = [];

    /// <summary>The processes being probed after their connections closed, by probe id.</summary>
    private readonly Dictionary<long, ProcessAddress> _probes = [];

    /// <summary>The members of the state in the last update, compared by reference.</summary>
    private IReadOnlyDictionary<string, MemberState>? _members;

    /// <summary>Watches exactly the processes that have a session in the given state. A non-voting member watches none.</summary>
    public void Update(ClusterState state)
    {
        if (ReferenceEquals(_members, state.Members))
        {
            return;
        }

        _members = state.Members;
        var wanted = FindProcessesToWatch(state);
        foreach (var left in _processes.Keys.Except(wanted).ToArray())
        {
            _processes.Remove(left);
            outbox.Add(new CoordinatorOutput.Unwatch(left));
        }

        foreach (var process in wanted)
        {
            if (_processes.TryAdd(process, new Findings()))
            {
                outbox.Add(new CoordinatorOutput.Watch(process));
            }
        }
    }

    /// <summary>Probes a process whose idle connection has closed.</summary>
    public void Ended(ProcessAddress process, TimeSpan now)
    {
        if (_processes.TryGetValue(process, out var findings))
        {
            findings.EndedAt = now;
            findings.IsGone = false;
            Probe(process, findings);
        }
    }

    /// <summary>Handles the result of a probe. Returns false if the probe was not started here.</summary>
    public bool Probed(long id, ProbeResponse response)
    {
        if (!_probes.Remove(id, out var process))
        {
            return false;
        }

        if (_processes.TryGetValue(process, out var findings) && findings.ProbeId == id)
        {
            findings.ProbeId = null;
            if (response.Process != process.Process)
            {
                findings.IsGone = response.Refused || response.Process is not null;
            }

            if (!findings.IsGone)
            {
                // The same process responded, or none did. Discard the disconnection, because an intermediary may have closed the
                // connection to a live process, and the address may move before the next probe.
                findings.EndedAt = null;
            }
        }

        return true;
    }

    /// <summary>Whether the session's process is confirmed to have crashed.</summary>
    public bool HasCrashed(SessionState session, TimeSpan now) =>
        FindAddress(session) is { } process
        && _processes.TryGetValue(process, out var findings)
        && findings.IsGone
        && findings.IsRecent(now, settings.Timing.Lease);

    /// <summary>When the idle connection to the session's process closed, or null.</summary>
    public TimeSpan? FindDisconnectionTime(SessionState session) =>
        FindAddress(session) is { } process ? _processes.GetValueOrDefault(process)?.EndedAt : null;

    private ProcessAddress[] FindProcessesToWatch(ClusterState state)
    {
        if (!state.VotersOr(settings.Members).Contains(settings.Self))
        {
            return [];
        }

        var sessions = state.Members.Values.Select(member => member.Session).OfType<SessionState>();
        return [.. sessions.Select(FindAddress).OfType<ProcessAddress>()];
    }

    /// <summary>The address at which to watch a session's process, or null if only lease expiry can prove its end.</summary>
    private ProcessAddress? FindAddress(SessionState session)
    {
        if (!settings.ConfirmCrashes || session.Lease is { ExpiryOnly: true } || session.Id.Member == settings.Self)
        {
            return null;
        }

        return session.EndPoint is { } endPoint ? new ProcessAddress(session.Id.Member, session.Process, endPoint) : null;
    }

    /// <summary>Probes the endpoint at which the process responded. The configured address may resolve to another host by now.</summary>
    private void Probe(ProcessAddress process, Findings findings)
    {
        var id = outbox.NextId();
        findings.ProbeId = id;
        _probes[id] = process;
        outbox.Add(new CoordinatorOutput.Probe(id, process.Member, process.EndPoint));
    }

    private sealed class Findings
    {
        /// <summary>When the connection closed. Null if it has not closed, or if the probe did not find the process gone.</summary>
        public TimeSpan? EndedAt { get; set; }

        /// <summary>
        /// The id of the latest probe while it is in flight. An earlier probe proves nothing about a later disconnection.
        /// </summary>
        public long? ProbeId { get; set; }

        /// <summary>Whether the latest probe since the disconnection was refused or reached a different process.</summary>
        public bool IsGone { get; set; }

        /// <summary>
        /// Whether the disconnection is recent enough to be evidence. An intermediary may have disconnected a live process, and the older
        /// the disconnection, the more likely it is that the address has moved.
        /// </summary>
        public bool IsRecent(TimeSpan now, TimeSpan lease) => now - EndedAt <= lease;
    }
}
