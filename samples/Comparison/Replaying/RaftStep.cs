namespace Comparison.Replaying;

/// <summary>The steps of a Raft election. Each value is the id of the event that Failover logs for it.</summary>
internal enum RaftStep
{
    /// <summary>Not a log event: the comparison injected or removed a fault.</summary>
    Fault = 0,
    CoordinatorGone = 4009,
    CampaignBegan = 4060,
    RoundBegan = 4061,
    Voted = 4062,
    Answered = 4063,
    RoundEnded = 4064,
    Elected = 4065,
    HeartbeatSent = 4066,
    HeartbeatReceived = 4067,
    Resigned = 4068,
    VictoryDiscarded = 4069,
    FalseAlarm = 4070,
    State = 4071,
}
