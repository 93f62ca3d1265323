namespace Failover.Administration;

/// <summary>A destination for alerts.</summary>
internal interface IAlertReceiver
{
    /// <summary>The name used in logs. Must not contain secrets.</summary>
    string Name { get; }

    /// <summary>The name used in metrics.</summary>
    string Kind { get; }

    /// <summary>Checks whether the receiver is usable, as far as that is possible without sending an alert.</summary>
    /// <returns>Null if no problem is found.</returns>
    Task<AlertProblem?> CheckAsync(CancellationToken cancellationToken);

    /// <summary>Makes one delivery attempt.</summary>
    /// <returns>Null if the receiver accepted the alert.</returns>
    Task<AlertProblem?> SendAsync(Alert alert, CancellationToken cancellationToken);
}
