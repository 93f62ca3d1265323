namespace Failover.BrowserTests.Outcomes;

/// <summary>What a command applies to, which determines the button that opens its dialog.</summary>
internal enum CommandScope
{
    Election,

    /// <summary>Several elections, through the Commands menu.</summary>
    Bulk,

    Member,

    /// <summary>The voter set, for which the cluster needs three voters.</summary>
    Voters,
}
