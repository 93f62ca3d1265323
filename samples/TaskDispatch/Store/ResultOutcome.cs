namespace TaskDispatch.Store;

/// <summary>The outcome of posting a result.</summary>
public enum ResultOutcome
{
    /// <summary>The result was stored.</summary>
    Recorded,

    /// <summary>The task already had a result, which is kept. The attempt was logged.</summary>
    Duplicate,

    /// <summary>There is no such task.</summary>
    UnknownTask,
}
