namespace TaskDispatch.Endpoints;

/// <summary>The 200 response to a leadership operation.</summary>
/// <param name="Leader">The leader, or null while there is none.</param>
/// <param name="Term">The term that was confirmed or started.</param>
public sealed record LeadershipResponse(string? Leader, long Term);
