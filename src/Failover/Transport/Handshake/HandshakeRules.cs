namespace Failover.Transport;

/// <summary>Decides who may connect, by what they say of themselves.</summary>
internal static class HandshakeRules
{
    public static AnswerCode Judge(HandshakeRequest request, ClusterPortOptions options)
    {
        if (request.ClusterId != options.ClusterId)
        {
            return AnswerCode.WrongCluster;
        }

        if (options.IsJoined)
        {
            // The members that vote look whether this process is there (rule 6).
            return !IsMeant(request, options) ? AnswerCode.WrongTarget
                : request.Kind is StreamKind.Probe or StreamKind.Idle || IsForState(request, options) ? AnswerCode.Accepted
                : AnswerCode.NotServing;
        }

        if (request.JoinedPort is not null)
        {
            return JudgeJoined(request, options);
        }

        if (IsForState(request, options) || request.Generation != options.FindMembership().Generation)
        {
            // One of the two has not heard yet of the later list. It asks for the state, and that tells it.
            return !IsMeant(request, options) ? AnswerCode.WrongTarget
                : request.Kind is StreamKind.Probe or StreamKind.State ? AnswerCode.Accepted
                : AnswerCode.NotServing;
        }

        if (!options.Members.ContainsKey(request.Sender.Member))
        {
            return AnswerCode.UnknownSender;
        }

        if (request.Roster != 0 && request.Roster != options.Roster)
        {
            return AnswerCode.WrongMembers;
        }

        if (request.Target != options.Self)
        {
            return AnswerCode.WrongTarget;
        }

        // A second process under this name must not vote or hold sessions, but may find out that it is the second.
        return request.Kind != StreamKind.Probe && request.Sender.Member == options.Self && request.Sender.Process != options.Process
            ? AnswerCode.DuplicateMember
            : AnswerCode.Accepted;
    }

    /// <summary>A member that votes and finds its data directory empty asks for the state, as one that joins does.</summary>
    private static bool HasLostItsData(HandshakeRequest request) => request is { Kind: StreamKind.State, Generation: not Membership.None };

    /// <summary>
    /// Generations compare only within one history. A member that states its history detects a stale state itself, so it may read any.
    /// </summary>
    private static bool ChecksState(HandshakeRequest request) => request is { Kind: StreamKind.State, History: not null };

    /// <summary>A member that was just added may not have applied that change yet. It must retry without a backoff or a warning.</summary>
    private static bool MayBeNewVoter(HandshakeRequest request, ClusterPortOptions options) =>
        request.Generation != Membership.None && request.Generation < options.FindMembership().Generation;

    private static bool IsMeant(HandshakeRequest request, ClusterPortOptions options) =>
        request.Target == options.Self || request.Target == HandshakeRequest.AnyMember;

    private static bool IsForState(HandshakeRequest request, ClusterPortOptions options) => request.Kind == StreamKind.State && options.ServesState;

    /// <summary>A member without a vote may have a session, follow the state, and look who is there: nothing else, whatever it says.</summary>
    private static AnswerCode JudgeJoined(HandshakeRequest request, ClusterPortOptions options) =>
        request.Generation > options.FindMembership().Generation && !ChecksState(request) ? AnswerCode.NotServing
        : options.Members.ContainsKey(request.Sender.Member) && !HasLostItsData(request)
            ? MayBeNewVoter(request, options) ? AnswerCode.NotServing : AnswerCode.DuplicateMember
        : !IsMeant(request, options) ? AnswerCode.WrongTarget
        : request.Kind is StreamKind.Session or StreamKind.State or StreamKind.Probe ? AnswerCode.Accepted
        : AnswerCode.NotServing;

    /// <summary>Raft counts votes by name: a process may vote only as the member at whose address it answers.</summary>
    public static AnswerCode Judge(SenderCheckResult sender) => sender switch
    {
        SenderCheckResult.Itself => AnswerCode.Accepted,
        SenderCheckResult.Another => AnswerCode.DuplicateMember,
        _ => AnswerCode.NotServing,
    };

    /// <summary>Why two members do not deal with each other, in words.</summary>
    public static string Explain(MarksVerdict verdict) => verdict == MarksVerdict.Outdated
        ? "the data directory of this member is older than what it promised"
        : "it is not known yet whether both begin with the same history";

    /// <summary>The reason in words, with the names that differ; for the log of the side that refuses.</summary>
    public static string Explain(AnswerCode code, HandshakeRequest request, ClusterPortOptions options) => code switch
    {
        AnswerCode.WrongCluster => $"it belongs to cluster '{request.ClusterId}', this member to '{options.ClusterId}'",
        AnswerCode.UnknownSender => $"no member is called '{request.Sender.Member}'",
        AnswerCode.WrongMembers =>
            $"'{request.Sender.Member}' was configured with other members than {options.MemberNames}: every member needs the same list",
        AnswerCode.WrongTarget => $"it looks for member '{request.Target}', and this is '{options.Self}'",
        AnswerCode.DuplicateMember when request.Sender.Member == options.Self =>
            $"process {request.Sender.Process} also calls itself '{options.Self}'",
        AnswerCode.DuplicateMember when request.JoinedPort is not null =>
            $"it joins under the name of '{request.Sender.Member}', a member that votes",
        AnswerCode.DuplicateMember =>
            $"another process called '{request.Sender.Member}' runs at {options.Members[request.Sender.Member]}",
        AnswerCode.TooManyConnections => $"{options.MaxConnections} connections are open already",
        AnswerCode.NotServing => $"no {request.Kind} streams are taken now",
        _ => code.ToString(),
    };

    /// <summary>The reason in words, for the error of the side that was refused.</summary>
    public static string Explain(HandshakeAnswer answer, string target, ClusterPortOptions options) => answer.Code switch
    {
        AnswerCode.UnsupportedVersion => $"it speaks protocol {answer.Versions}, this process {options.Versions}",
        AnswerCode.WrongCluster => $"it belongs to another cluster than '{options.ClusterId}'",
        AnswerCode.UnknownSender when options.IsJoined => "its release knows no members without a vote: update it first",
        AnswerCode.UnknownSender => $"it knows no member '{options.Self}': every member needs the same list",
        AnswerCode.WrongMembers => $"it was configured with other members than {options.MemberNames}: every member needs the same list",
        AnswerCode.WrongTarget => $"the address is that of member '{answer.Identity.Member}', not of '{target}'",
        AnswerCode.DuplicateMember when options.IsJoined =>
            $"'{options.Self}' is a member that votes: give this process another name (Failover:Member), or none",
        AnswerCode.DuplicateMember => $"another process called '{options.Self}' runs at {options.Members[options.Self]}: "
            + "correct the name of this one (Failover:Member), or end it",
        AnswerCode.TooManyConnections => "it carries as many connections as it may",
        AnswerCode.NotServing => "it does not take such streams now",
        AnswerCode.Malformed => "it could not make sense of the request",
        AnswerCode.WrongCertificate => $"it does not accept this member's certificate; its log says why",
        AnswerCode.EncryptionRequired => "it requires encryption, and this member has no certificate (Failover:Tls)",
        AnswerCode.OtherHistory => "it belongs to another history than this member: another installation with the same ClusterId, or a " +
            "cluster that was recovered or bootstrapped again",
        AnswerCode.HistoryAbandoned => "it has stopped serving, because a recovery has replaced its history",
        AnswerCode.Accepted => $"member '{answer.Identity.Member}' answered, not '{target}'",
        _ => $"it gave reason {(byte)answer.Code}, which this version does not know",
    };
}
