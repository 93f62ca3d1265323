namespace TaskDispatch.Dispatching;

/// <summary>Gives the HTTP endpoints access to the queue of the dispatcher running in this process, if any. Thread-safe.</summary>
public sealed class ActiveQueue
{
    private DispatchQueue? _current;

    /// <summary>The queue, or null while this process is not the leader.</summary>
    public DispatchQueue? Current
    {
        get => Volatile.Read(ref _current);
        set => Volatile.Write(ref _current, value);
    }
}
