using System.Collections.Immutable;
using Failover.Elections;
using Failover.Sessions;

namespace Failover.Coordination.Operators;

/// <summary>
/// Chooses the address that a membership change records, and verifies that a majority of the next voters responds at its addresses. A
/// session is not enough, because it only shows that a member can connect to the coordinator.
/// </summary>
internal sealed class AddressVerification(TermContext context, AddressProbes probes)
{
    /// <summary>The member whose address a command records, or null.</summary>
    public static string? SubjectOf(OperatorCommand command) => command switch
    {
        OperatorCommand.AddMember or OperatorCommand.MoveMember => ((OperatorCommand.ChangeMember)command).Member,
        OperatorCommand.ReplaceMember replace when replace.Next != replace.Member || replace.Address is not null => replace.Next,
        _ => null,
    };

    /// <summary>
    /// Returns the voter set to record, a rejection, or neither while probes run. A new voter has no address yet, unless the operator gave
    /// one.
    /// </summary>
    public NextVoters Verify(
        ClusterState state, OperatorCommand.ChangeMember command, IReadOnlyList<Voter> next, Func<string, bool> isConnected)
    {
        var subject = SubjectOf(command);
        var problem = $"the address of {subject} is unknown: pass it with --address HOST:PORT";
        var outcome = OperatorOutcome.Conflict;
        foreach (var voters in ListChoices(state, next, command.GivenAddress is null ? subject : null))
        {
            var addresses = voters.ToImmutableSortedDictionary(voter => voter.Name, AddressOf, StringComparer.Ordinal);
            ImmutableArray<string> members = [.. addresses.Keys.Where(name => name == subject || isConnected(name))];
            var findings = probes.Find(command.By.Key, addresses, members, AddsVoter(command) ? (subject!, voters) : null);
            if (findings is null)
            {
                return NextVoters.Pending;
            }

            if (subject is not null
                && FindProblem(state, command, subject, addresses[subject], findings[subject], isConnected) is { } found)
            {
                problem = found;
                outcome = findings[subject].Outcome == AddressOutcome.Malformed ? OperatorOutcome.Invalid : OperatorOutcome.Conflict;
                continue;
            }

            return (FindUnreachable(state, addresses, findings) ?? FindOutboundProblem(subject, findings)) is { } unreachable
                ? NextVoters.Rejected(command, unreachable)
                : NextVoters.Of(voters);
        }

        return NextVoters.Rejected(command, problem, outcome, "address");
    }

    private static bool AddsVoter(OperatorCommand command) =>
        command is OperatorCommand.AddMember || (command is OperatorCommand.ReplaceMember replace && replace.Next != replace.Member);

    /// <summary>A new voter may have joined through a <c>Join</c> address, but a voter uses only the recorded addresses.</summary>
    private static string? FindOutboundProblem(string? subject, IReadOnlyDictionary<string, AddressFinding> findings) =>
        subject is not null && findings[subject].Unreachable is { } unreachable
            ? $"{subject} cannot reach {unreachable}: if a voter has moved, record its address with 'failover members move NAME " +
                $"HOST:PORT'; otherwise check the network and the settings of {subject}"
            : null;

    private static bool Responds(ClusterState state, string member, AddressFinding finding) =>
        finding.Process is { } process && process == state.SessionOf(member)?.Process;

    /// <summary>A stopped member may be moved to an address at which nothing listens yet. A running one must respond there.</summary>
    private static string? FindProblem(
        ClusterState state,
        OperatorCommand command,
        string member,
        string address,
        AddressFinding finding,
        Func<string, bool> isConnected)
    {
        var isNew = AddsVoter(command);
        return finding.Outcome switch
        {
            AddressOutcome.Malformed or AddressOutcome.Taken or AddressOutcome.WrongCertificate =>
                $"{address} cannot be the address of {member}: {finding.Problem}",
            _ when Responds(state, member, finding) || !(isNew || isConnected(member)) => null,
            AddressOutcome.Responded =>
                $"a second process named {member} responds at {address}: stop one of the two, or correct the address",
            _ when isNew => $"{member} does not respond at {address} ({finding.Problem}): pass the address at which the other voters " +
                "reach it with --address HOST:PORT",
            _ => $"{member} is running, but does not respond at {address} ({finding.Problem}): correct the address, or stop {member} " +
                "before you move it",
        };
    }

    private string? FindUnreachable(
        ClusterState state, ImmutableSortedDictionary<string, string> addresses, IReadOnlyDictionary<string, AddressFinding> findings)
    {
        if (addresses.Keys.FirstOrDefault(name => findings.GetValueOrDefault(name)?.Outcome == AddressOutcome.WrongCertificate)
            is { } member)
        {
            return $"the other voters would reject {member} after this change: {findings[member].Problem}";
        }

        // Behind NAT the coordinator may be unable to connect to its own address.
        string[] missing = [.. addresses.Keys.Where(name =>
            name != context.Settings.Self && !(findings.TryGetValue(name, out var finding) && Responds(state, name, finding)))];
        return addresses.Count - missing.Length >= VoterSet.QuorumOf(addresses.Count)
            ? null
            : "the next voter set would have no majority, because there is no response from " +
                string.Join(", ", missing.Select(name => $"{name} at {addresses[name]}")) +
                ": start those members, or correct their addresses";
    }

    /// <summary>The address that this member will connect to: its settings take precedence unless an operator gave the address.</summary>
    private string AddressOf(Voter voter) =>
        voter.IsAddressGiven ? voter.Address : context.Settings.FindConfiguredAddress(voter.Name) ?? voter.Address;

    /// <summary>The next voter set, once for each possible address of a new voter.</summary>
    private IEnumerable<IReadOnlyList<Voter>> ListChoices(ClusterState state, IReadOnlyList<Voter> next, string? newcomer)
    {
        if (newcomer is null)
        {
            yield return next;
            yield break;
        }

        Voter[] others = [.. next.Where(voter => voter.Name != newcomer)];
        var configured = context.Settings.FindConfiguredAddress(newcomer);
        foreach (var address in ListAddresses(state.SessionOf(newcomer)!, configured, others).OfType<string>().Distinct())
        {
            yield return [.. others, new Voter(newcomer, address) { IsAddressGiven = configured is not null && configured != address }];
        }
    }

    /// <summary>
    /// Host names come before the IP address of the session, because a container keeps only its name when it is recreated.
    /// </summary>
    private IEnumerable<string?> ListAddresses(SessionState session, string? configured, Voter[] others)
    {
        if (context.Links.Of(session.Id)?.ClusterAddress is { } stated)
        {
            return [stated];
        }

        var observed = session.HasEndPoint ? session.EndPoint : null;
        string? derived = null;
        if (others.FirstOrDefault(voter => VoterAddress.IsNamedAfter(AddressOf(voter), voter.Name)) is { } model)
        {
            var address = AddressOf(model);
            var port = observed ?? address;
            derived = $"{session.Id.Member}{address[model.Name.Length..address.LastIndexOf(':')]}{port[port.LastIndexOf(':')..]}";
        }

        return [configured, derived, observed];
    }
}
