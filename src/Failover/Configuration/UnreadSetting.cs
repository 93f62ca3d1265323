namespace Failover.Configuration;

/// <summary>A setting in a place that nothing reads.</summary>
/// <param name="Key">The key, relative to that place.</param>
/// <param name="Effect">A clause that states what applies instead.</param>
internal sealed record UnreadSetting(string Key, string Effect);
