namespace Samples.Tests.Poller;

/// <summary>What happens to a replica that sends an invoice to the <see cref="MailServer"/>.</summary>
internal enum MailBehavior
{
    Accept,

    /// <summary>The response takes five seconds.</summary>
    Slow,

    /// <summary>There is no response until the server is repaired. The replica can cancel its request.</summary>
    Hang,

    /// <summary>The replica throws.</summary>
    Reject,

    /// <summary>The replica blocks its thread forever.</summary>
    Deadlock,
}
