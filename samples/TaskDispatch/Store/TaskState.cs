namespace TaskDispatch.Store;

/// <summary>The task states as stored in the database.</summary>
public static class TaskState
{
    public const string Queued = "queued";
    public const string Assigned = "assigned";
    public const string Done = "done";
}
