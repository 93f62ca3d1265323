namespace TaskDispatch.Dispatching;

/// <summary>Gives the HTTP endpoints access to the desk of the dispatcher running in this process, if any. Thread-safe.</summary>
public sealed class ActiveDesk
{
    private DispatchDesk? _current;

    /// <summary>The desk, or null while this process is not the leader.</summary>
    public DispatchDesk? Current
    {
        get => Volatile.Read(ref _current);
        set => Volatile.Write(ref _current, value);
    }
}
