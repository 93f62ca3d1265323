using System.Collections;
using System.Globalization;
using Failover.Configuration;
using Failover.Shared;

namespace Failover.Leaderships;

/// <summary>Identifies one run of a leader service. Its entries are the properties of that run's logging scope.</summary>
internal sealed class ServiceRun(HeldLeadership leadership, PartitionInfo? partition) : IEnumerable<KeyValuePair<string, object?>>
{
    private static readonly AsyncLocal<ServiceRun?> Ambient = new();

    /// <summary>The run of the current async flow, or null outside a leader service.</summary>
    public static ServiceRun? Current
    {
        get => Ambient.Value;
        set => Ambient.Value = value;
    }

    public HeldLeadership Leadership => leadership;

    /// <summary>The partition, or null if the election belongs to no partition set.</summary>
    public PartitionInfo? Partition => partition;

    public required ElectionUse Use { get; init; }

    /// <summary>The name of the application's class.</summary>
    public string Service => Use.Job.Name;

    public required ElectionOptions Options { get; init; }

    public required ServiceErrors Errors { get; init; }

    /// <summary>Cancelled if the service has failed and then exceeds its stop timeout. It cancels the token of the stop methods.</summary>
    public CancellationTokenSource FailedStopTimeout { get; } = new();

    /// <summary>The work of a <c>BackgroundService</c>, which can outlive its <c>StopAsync</c>. Never faults.</summary>
    public Task BackgroundWork { get; set; } = Task.CompletedTask;

    /// <inheritdoc />
    public IEnumerator<KeyValuePair<string, object?>> GetEnumerator()
    {
        yield return new("Election", leadership.Election);
        if (leadership.Key is { Key: var key })
        {
            yield return new("ElectionKey", PlainText.IsPlain(key) ? key : SafeText.Of(key));
        }

        yield return new("Term", leadership.Term);
    }

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    /// <summary>The text of the logging scope, in the form that ASP.NET Core's scopes have.</summary>
    public override string ToString() =>
        string.Join(' ', this.Select(property => string.Create(CultureInfo.InvariantCulture, $"{property.Key}:{property.Value}")));
}
