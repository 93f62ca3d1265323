namespace Failover.Raft;

/// <summary>Why a member has no coordinator to follow, and therefore campaigns.</summary>
internal enum CampaignTrigger
{
    /// <summary>It has not had one since it started.</summary>
    Startup,

    /// <summary>No message from the coordinator arrived within the election timeout.</summary>
    Timeout,

    /// <summary>The coordinator's connection closed, and its address refuses new ones.</summary>
    Crashed,

    /// <summary>The coordinator announced its resignation.</summary>
    Resigned,

    /// <summary>This member was the coordinator, and no other has taken over.</summary>
    OwnResignation,
}
