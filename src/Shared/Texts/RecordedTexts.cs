namespace Failover.Shared;

/// <summary>
/// The display wording of texts that cannot be reworded at their source (docs/design/storage.md). Any other message is written in its final
/// wording and gets no template.
/// </summary>
internal static class RecordedTexts
{
    /// <summary>Texts that the current code no longer writes. Stored audit records contain them as rejections and reasons.</summary>
    private static readonly TextTemplate[] OfEarlierReleases =
    [
        // Texts that wrap others.
        new("force needs a reason: @ should not lead @: ~", "force needs a reason: {0} is not eligible to lead {1}: {2}"),
        new("@ cannot lead @: ~", "{0} cannot lead {1}: {2}"),
        new("@ should not lead @: ~; force, with a reason, overrides that", "{0} is not eligible to lead {1}: {2}; force overrides that"),
        new("@ can not be promoted any more: ~", "{0} can no longer be promoted: {1}"),
        new("no other candidate of @ is eligible: ~", "no other candidate of {0} is eligible: {1}"),
        new("its policy chose @, which cannot be promoted: ~", "its policy chose {0}, which cannot be promoted: {1}"),
        new("its successor needs approval: ~", "its successor needs approval: {0}"),
        new("every eligible candidate was passed over (~); an operator may promote one",
            "every eligible candidate was rejected or timed out ({0})"),

        // Why a session or a leadership ended.
        new("it said goodbye", SessionEndText.ShutDown),
        new("its process has ended, and no longer answers", SessionEndText.Exited),
        new("no renewal for @ ms", SessionEndText.NotRenewed("{0}")),
        new("the member stops", "the member is stopping"),
        new("* lets it resign", "resignation requested by {0}"),
        new("hand-over asked for by *", "handover requested by {0}"),
        new("leader service @ still runs since an earlier term", "leader service {0} is still running from an earlier term"),

        // Why a candidate is not eligible.
        new("it reports itself unfit: *", "it is unhealthy: {0}"),
        new("it is quarantined: leader service failed: leader service *", "it is quarantined: leader service {0}"),
        new("its present process has not enrolled", "its current process has not registered for the election"),
        new("it has not yet confirmed that it hears the coordinator", "it has not yet confirmed its connection to the coordinator"),
        new("it does not hear the coordinator", "it receives no messages from the coordinator"),

        // Commands on elections.
        new("request @ proposes nobody: no candidate is eligible now", "request {0} has no eligible candidate"),
        new("a hand-over of @ is under way, asked for by *", "a handover of {0}, requested by {1}, is in progress"),
        new("the policy of @ is @: only an operator hands it over", "the policy of {0} is {1}, so only an operator can hand it over"),
        new("the policy of @ would ask operators, since ~: let an operator hand it over",
            "the policy of {0} requires approval because {1}; an operator must hand it over"),
        new("every member is configured so", "all members are configured with this policy"),

        // Membership changes.
        new("a change that * asked for is under way: repeat this in a moment",
            "a membership change requested by {0} is in progress; retry shortly"),
        new("@ has a vote already", "{0} is already a voter"),
        new("'@' has no vote; those who have one are *", "'{0}' is not a voter; the voters are {1}"),
        new("@ is the only member that votes: add another first", "{0} is the only voter; add another first"),
        new("@ members vote already, and more cannot", "the cluster already has the maximum of {0} voters"),
        new("@ keeps no data, so it cannot vote: set its DataDirectory, start it again, then repeat this",
            "{0} has no data directory, so it cannot be a voter; set its DataDirectory, restart it, and retry"),
        new("@ runs a release that does not know of such changes: update it first",
            "{0} runs a release that does not support membership changes; upgrade it first"),
        new("* would vote, and * not connected: without a majority nothing could be decided any more. Start @ first",
            "the voters would be {0}, and {1} not connected, so there would be no majority. Start {2} first"),
        new("a reason is required to change who votes", "a reason is required to change the voters"),
    ];

    /// <summary>Texts that the state machine writes. They feed the audit hashes, so every release must write them unchanged.</summary>
    private static readonly TextTemplate[] OfStateMachine =
    [
        // Sessions and candidates.
        new("@#@ opened", SessionEndText.Replaced("{0}")),
        new("@ is unfit", "{0} is unhealthy"),
        new("@ is no candidate of @", "{0} is not a candidate of {1}"),

        // Promotion requests.
        new("nobody decided in time", "the request timed out"),
        new("it was passed over before (~)", "it was skipped earlier ({0})"),
        new("every eligible candidate was rejected or timed out (*); an operator may promote one",
            "every eligible candidate was rejected or timed out ({0})"),
        new("request @ is rejected: nobody is not proposed again during this vacancy", "request {0} is rejected"),
        new("request @ is in revision @ by now, not @: look at its evidence again",
            "request {0} is now at revision {1}, not {2}; review its evidence again"),
        new("@ has come back as @ since revision @: look at the next",
            "{0} has reconnected as {1} since revision {2}; review the next revision"),
        new("* has approved revision @ already; another operator must",
            "{0} has already approved revision {1}; another operator must approve it"),
        new("only an operator approves", "only an operator can approve"),

        // Commands on elections.
        new("@ has moved on: *", "{0} has changed: {1}"),
        new("@ is drained; nobody leads * until an operator approves",
            "{0} is drained; after it releases {1}, a successor needs approval"),
        new("@ changed: it is no longer led in term @, or another hand-over is under way",
            "{0} has changed: term {1} has ended, or another handover is in progress"),
        new("@ could not be promoted any more; *", "{0} could no longer be promoted; {1}"),
        new("the policy of @ is @: only an operator promotes", "the policy of {0} is {1}, so only an operator can promote"),
        new("the policy of @ asks for @ operators: *", "the policy of {0} requires {1} approvals: {2}"),
        new("the policy of @ is * in revision @ by now, not revision @: look at it again",
            "the policy of {0} is now {1} at revision {2}, not revision {3}; review it again"),
        new("its time is over", "the pause expired"),

        // Membership changes.
        new("now ~", "now {0}"),
        new("@ got a vote; ~", "{0} became a voter; {1}"),
        new("@ lost the vote; ~", "{0} is no longer a voter; {1}"),
        new("@ got the vote of @; ~", "{0} replaced voter {1}; {2}"),
        new("@ begins with another data directory; ~", "{0} starts with a new data directory; {1}"),
        new("@ is at @; ~", "{0} moved to {1}; {2}"),
        new("the list is the same; ~", "the voter set is unchanged; {0}"),
        new("~; now ~", "{0}; now {1}"),
        new("~; @ is recorded at *", "{0}; {1} is recorded at {2}"),
        new("@ alone votes, and must not fail", "{0} is the only voter, and must not fail"),
        new("@, @ vote, and neither may fail", "the voters are {0}, {1}, and neither may fail"),
        new("* vote, and @ of @ may fail", "the voters are {0}, and {1} of {2} may fail"),
        new("others vote by now than when this was asked: look at the members again",
            "the voters have changed since the command was sent; review the members again"),
    ];

    /// <summary>The first matching template applies.</summary>
    public static readonly TextTemplate[] Templates =
    [
        .. OfEarlierReleases,
        .. OfStateMachine,

        // A recorded text after a label, and lists of candidates, each with its reason.
        new("@: ~; ~", "{0}: {1}; {2}"),
        new("@: ~", "{0}: {1}"),
    ];
}
