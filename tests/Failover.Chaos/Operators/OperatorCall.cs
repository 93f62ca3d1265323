using System.Text.Json.Nodes;

namespace Failover.Chaos.Operators;

/// <summary>An operator command and its outcome. The subject is a member, or null for the election. Not thread-safe.</summary>
internal sealed class OperatorCall(string actor, string verb, string? subject, JsonObject body)
{
    /// <summary>The idempotency key. It is also sent as the reason, so that it appears in the audit trail.</summary>
    public string Key { get; } = $"{verb}-{Guid.NewGuid():N}";

    public string Actor => actor;

    public string Verb => verb;

    public string? Subject => subject;

    public JsonObject Body => body;

    /// <summary>When the command was first sent.</summary>
    public long InvokedNanoseconds { get; set; }

    /// <summary>When the outcome became known.</summary>
    public long ReturnedNanoseconds { get; set; } = long.MaxValue;

    public int Attempts { get; set; }

    /// <summary>The outcome as the management API names it, or null while it is unknown.</summary>
    public string? Outcome { get; set; }

    public string Message { get; set; } = "";

    public bool IsDone => Outcome == OutcomeNames.Done;

    public override string ToString() => $"{verb}{(subject is null ? "" : $" {subject}")} by {actor} ({Key})";
}
