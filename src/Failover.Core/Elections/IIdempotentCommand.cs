namespace Failover.Elections;

/// <summary>A command whose caller waits for a result. A retry with the same idempotency key does not take effect again.</summary>
internal interface IIdempotentCommand
{
    /// <summary>The actor and idempotency key, or null for an automatic command.</summary>
    OperatorNote? By { get; }
}
