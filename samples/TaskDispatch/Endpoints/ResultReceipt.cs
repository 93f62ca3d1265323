using TaskDispatch.Store;

namespace TaskDispatch.Endpoints;

/// <summary>The response to a posted result.</summary>
public sealed record ResultReceipt(ResultOutcome Outcome);
