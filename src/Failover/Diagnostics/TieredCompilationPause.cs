using System.Collections.Concurrent;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace Failover.Diagnostics;

/// <summary>
/// Pauses background tiered compilation while a failover needs the CPU (docs/design/warm-up.md). There is no API for that, but the runtime
/// delays it by 100 ms whenever a method is called for the first time, so this class keeps a supply of uncalled empty methods.
/// </summary>
/// <remarks>Does nothing until it is prepared. Thread-safe.</remarks>
internal sealed class TieredCompilationPause(TimeProvider timeProvider)
{
    /// <summary>
    /// The maximum number of pauses per process. The JIT optimizes a method permanently after 30 calls, and a constantly written log must
    /// not keep it from optimizing the application's methods.
    /// </summary>
    public const int Count = 40;

    /// <summary>The minimum duration of a pause.</summary>
    public static readonly TimeSpan Duration = TimeSpan.FromMilliseconds(100);

    private readonly ConcurrentQueue<Action> _neverCalled = new();
    private long _beganAt;

    /// <summary>The process-wide instance, because all hosts in a process share the JIT.</summary>
    public static TieredCompilationPause Shared { get; } = new(TimeProvider.System);

    /// <summary>Creates the methods. Call this once per process, because a second call would produce the same ones.</summary>
    public void Prepare()
    {
        if (!RuntimeFeature.IsDynamicCodeSupported)
        {
            return;
        }

        // A generic method is compiled separately for each value type.
        var nothing = typeof(TieredCompilationPause).GetMethod(nameof(DoNothing), BindingFlags.NonPublic | BindingFlags.Static)!;
        var type = typeof(byte);
        while (_neverCalled.Count < Count)
        {
            type = typeof(ValueTuple<>).MakeGenericType(type);
            _neverCalled.Enqueue(nothing.MakeGenericMethod(type).CreateDelegate<Action>());
        }
    }

    /// <summary>Starts a pause, because a failover may be beginning.</summary>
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
