namespace Comparison.Columns;

/// <summary>Counts the writes that replaced leaders have sent to the database.</summary>
/// <param name="Accepted">Writes that the database accepted, each of which processed a task twice. With the fence, this is 0.</param>
/// <param name="Rejected">Writes that the fence rejected.</param>
internal readonly record struct LateWrites(int Accepted, long Rejected)
{
    public LateWrites Since(LateWrites earlier) => new(Accepted - earlier.Accepted, Rejected - earlier.Rejected);
}
