namespace Failover.Chaos.Operators;

/// <summary>The command outcomes of the management API that the tests distinguish.</summary>
internal static class OutcomeNames
{
    public const string Done = "Done";
    public const string Conflict = "Conflict";

    /// <summary>The command was not applied, because no coordinator was available.</summary>
    public const string Unavailable = "Unavailable";

    /// <summary>The command may have been applied, or may still be.</summary>
    public const string Unknown = "Unknown";
}
