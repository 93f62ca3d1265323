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

    /// <summary>Starts a span in a new trace. Returns null if no listener samples it, or if one threw.</summary>
    /// <remarks>Call it only in an async method, whose return restores the caller's span.</remarks>
    public static GuardedActivity? StartRoot(ActivitySource source, string name)
    {
        Restore(null);
        return Start(source, name);
    }

    public void SetTag(string name, object? value) => _activity.SetTag(name, value);

    public void SetEndTime(DateTimeOffset time) => _activity.SetEndTime(time.UtcDateTime);

    /// <summary>Marks the span as failed. The description must contain no secret.</summary>
    public void Fail(string description) => _activity.SetStatus(ActivityStatusCode.Error, description);

    /// <summary>Marks the span as failed, and adds the exception with its credentials masked.</summary>
    public void Fail(Exception error)
    {
        var description = ErrorText.Of(error);
        Fail(description);
        try
        {
            // The default values of both tags contain the unmasked message.
            var tags = new TagList { { "exception.message", description }, { "exception.stacktrace", error.StackTrace } };
            _activity.AddException(error, tags);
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
