namespace TaskDispatch.Endpoints;

/// <summary>Body of <c>POST /work/next</c>.</summary>
public sealed record WorkRequest(string Worker);
