namespace Comparison.Serving;

/// <summary>The class with its phones, as the page shows it.</summary>
/// <param name="Address">The URL for phones, or null if this machine has no network address.</param>
/// <param name="Code">The join code.</param>
/// <param name="Present">The number of connected phones.</param>
/// <param name="MedianSeconds">The median reaction time, or null before the first vote.</param>
internal sealed record PhoneSnapshot(string? Address, string Code, int Present, double? MedianSeconds);
