using Comparison.Experiments;

namespace Comparison.Phones;

/// <summary>The body of a phone's prediction for the fault with this key: yes or no, or one cluster's time without a leader.</summary>
internal sealed record GuessRequest(string Phone, string Key, bool? IsYes, string? Mode, Guess? Guess);
