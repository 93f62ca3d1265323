using TaskDispatch.Store;

namespace TaskDispatch.Endpoints;

/// <summary>The response to a posted result.</summary>
/// <param name="Outcome">Whether the result was recorded.</param>
public sealed record ResultReceipt(ResultOutcome Outcome);
