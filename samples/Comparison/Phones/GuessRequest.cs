using Comparison.Experiments;

namespace Comparison.Phones;

/// <summary>The body of a phone's prediction, for the fault with this key and one cluster.</summary>
internal sealed record GuessRequest(string Phone, string Key, string Mode, Guess? Guess);
