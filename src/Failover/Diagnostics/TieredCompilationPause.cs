using System.Collections.Concurrent;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace Failover.Diagnostics;

/// <summary>
/// Keeps .NET from optimising methods in the background while a failover needs the processors (docs/design/warm-up.md). There is no API for that, but
/// the runtime pauses for 100 ms whenever a method is called for the first time: so this keeps some empty methods that were never called.
/// </summary>
/// <remarks>Does nothing until it is prepared. Safe to use from any thread.</remarks>
internal sealed class TieredCompilationPause(TimeProvider timeProvider)
{
    /// <summary>
    /// How often a process pauses. After 30 calls the runtime has optimised a method for good, and a log that is written all the time must not
    /// keep it from the application's.
    /// </summary>
    public const int Count = 40;

    /// <summary>How long the runtime pauses at least.</summary>
    public static readonly TimeSpan Duration = TimeSpan.FromMilliseconds(100);

    private readonly ConcurrentQueue<Action> _neverCalled = new();
    private long _beganAt;

    /// <summary>The one of this process, which has one compiler for all its hosts.</summary>
    public static TieredCompilationPause Shared { get; } = new(TimeProvider.System);

    /// <summary>Makes the methods. Once in a process: a second call would find the same ones.</summary>
    public void Prepare()
    {
        if (!RuntimeFeature.IsDynamicCodeSupported)
        {
            return;
        }

        // A generic method is compiled anew for each value type.
        var nothing = typeof(TieredCompilationPause).GetMethod(nameof(DoNothing), BindingFlags.NonPublic | BindingFlags.Static)!;
        var type = typeof(byte);
        while (_neverCalled.Count < Count)
        {
            type = typeof(ValueTuple<>).MakeGenericType(type);
            _neverCalled.Enqueue(nothing.MakeGenericMethod(type).CreateDelegate<Action>());
        }
    }

    /// <summary>A failover may be beginning.</summary>
    public void Begin()
    {
        var last = Volatile.Read(ref _beganAt);
        if (timeProvider.GetElapsedTime(last) >= Duration
            && Interlocked.CompareExchange(ref _beganAt, timeProvider.GetTimestamp(), last) == last
            && _neverCalled.TryDequeue(out var method))
        {
            method();
        }
    }

    private static void DoNothing<T>()
    {
    }
}
