namespace TaskDispatch.Store;

/// <summary>A moment in the leader's writes at which a <see cref="WriteFailpoint"/> can hold them.</summary>
public enum WriteMoment
{
    /// <summary>After the leadership check and before any write, so that the leader holds no lock.</summary>
    BeforeWrite,

    /// <summary>Like <see cref="BeforeWrite"/>, but only before the result of a task.</summary>
    BeforeResult,

    /// <summary>Inside a transaction, so that the leader holds the database's write lock.</summary>
    InWrite,
}
