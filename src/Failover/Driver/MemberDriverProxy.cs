using Failover.Operations;

namespace Failover.Driver;

/// <summary>
/// Forwards the application's calls to the driver, which exists only after the host has started. Until then, reports are buffered and all
/// other calls throw. Thread-safe.
/// </summary>
/// <param name="start">Detects that there will never be a driver.</param>
internal sealed class MemberDriverProxy(HostStart? start = null) : IMemberDriver
{
    private readonly Lock _gate = new();
    private readonly Dictionary<string, long> _earlyPositions = new(StringComparer.Ordinal);
    private (bool IsHealthy, string? Reason)? _earlyHealth;
    private IMemberDriver? _driver;

    public bool IsAttached => Volatile.Read(ref _driver) is not null;

    private IMemberDriver Driver => Volatile.Read(ref _driver) ?? throw Refuse();

    /// <summary>Sets the driver, and passes the buffered reports to it.</summary>
    public void Attach(IMemberDriver driver)
    {
        lock (_gate)
        {
            foreach (var (election, position) in _earlyPositions)
            {
                driver.ReportPosition(election, position);
            }

            if (_earlyHealth is var (isHealthy, reason))
            {
                driver.ReportHealth(isHealthy, reason);
            }

            Volatile.Write(ref _driver, driver);
        }
    }

    /// <inheritdoc />
    public void ReportPosition(string election, long position)
    {
        lock (_gate)
        {
            if (_driver is null)
            {
                _earlyPositions[election] = position;
            }
            else
            {
                _driver.ReportPosition(election, position);
            }
        }
    }

    /// <inheritdoc />
    public void ReportHealth(bool isHealthy, string? reason)
    {
        lock (_gate)
        {
            if (_driver is null)
            {
                _earlyHealth = (isHealthy, reason);
            }
            else
            {
                _driver.ReportHealth(isHealthy, reason);
            }
        }
    }

    /// <inheritdoc />
    public void ReportReleased(string election, long term) => Driver.ReportReleased(election, term);

    /// <inheritdoc />
    public void Resign(string election, long term, VacancyCause cause, string? reason) => Driver.Resign(election, term, cause, reason);

    /// <inheritdoc />
    public Task<ElectionSnapshot> HandOverAsync(string election, string? target, CancellationToken cancellationToken) =>
        Driver.HandOverAsync(election, target, cancellationToken);

    /// <inheritdoc />
    public Task<bool> ConfirmAsync(string election, long term, CancellationToken cancellationToken) =>
        Driver.ConfirmAsync(election, term, cancellationToken);

    /// <inheritdoc />
    public Task<CommandReply> ExecuteAsync(OperatorCommand command, CancellationToken cancellationToken) =>
        Driver.ExecuteAsync(command, cancellationToken);

    /// <inheritdoc />
    public Task<Explanation?> ExplainAsync(string election, CancellationToken cancellationToken) =>
        Driver.ExplainAsync(election, cancellationToken);

    /// <inheritdoc />
    public Task<IReadOnlyList<string>> FindMissingAsync() => Driver.FindMissingAsync();

    private FailoverException Refuse()
    {
        start?.ThrowIfElsewhere();
        return new FailoverException(
            "Failover has not started yet. This member joins its cluster after every hosted service has started. " +
            "Make this call after IHostApplicationLifetime.ApplicationStarted, or from a LeaderService.");
    }
}
