using System.Diagnostics;

namespace Failover.Diagnostics;

/// <summary>A span that discards the exceptions of the application's activity listeners, which run on the calling thread.</summary>
#pragma warning disable CA1031 // A listener may throw anything, which must cost only the span.
internal sealed class GuardedActivity : IDisposable
{
    private readonly Activity _activity;
    private readonly Activity? _previous;

    private GuardedActivity(Activity activity, Activity? previous)
    {
        _activity = activity;
        _previous = previous;
    }

    /// <summary>Creates a source, or returns null if a listener threw while it decided whether to listen.</summary>
    public static ActivitySource? CreateSource(string name)
    {
        try
        {
            return new ActivitySource(name);
        }
        catch (Exception)
        {
            return null;
        }
    }

    /// <summary>Starts a span, by default now. Returns null if no listener samples it, or if one threw.</summary>
    public static GuardedActivity? Start(ActivitySource source, string name, DateTimeOffset startTime = default)
    {
        var previous = Activity.Current;
        try
        {
            var activity = source.StartActivity(name, ActivityKind.Internal, parentContext: default, startTime: startTime);
            return activity is null ? null : new GuardedActivity(activity, previous);
        }
        catch (Exception)
        {
            Restore(previous);
            return null;
        }
    }

    public void SetTag(string name, object? value) => _activity.SetTag(name, value);

    public void SetEndTime(DateTimeOffset time) => _activity.SetEndTime(time.UtcDateTime);

    /// <summary>Marks the span as failed.</summary>
    public void Fail(Exception error)
    {
        _activity.SetStatus(ActivityStatusCode.Error, error.Message);
        try
        {
            _activity.AddException(error);
        }
        catch (Exception)
        {
            // The status still shows the failure.
        }
    }

    /// <summary>Ends the span.</summary>
    public void Dispose()
    {
        try
        {
            _activity.Dispose();
        }
        catch (Exception)
        {
            Restore(_previous);
        }
    }

    /// <summary>A listener's exception leaves its span current, so later spans on that thread would form an endless chain.</summary>
    private static void Restore(Activity? previous)
    {
        try
        {
            Activity.Current = previous;
        }
        catch (Exception)
        {
            // A handler of Activity.CurrentChanged threw, after the change.
        }
    }
}
#pragma warning restore CA1031
