using System.Text.Json;

namespace Comparison.Columns;

/// <summary>A promotion request that waits for an operator.</summary>
/// <param name="Number">Its number.</param>
/// <param name="Revision">Its revision.</param>
/// <param name="Candidate">The proposed member, or null if there is none to approve.</param>
/// <param name="SeenAt">When it was first seen, in nanoseconds.</param>
/// <param name="Body">The request with its evidence, as returned by the cluster.</param>
internal sealed record OpenRequest(long Number, int Revision, string? Candidate, long SeenAt, JsonElement Body);
