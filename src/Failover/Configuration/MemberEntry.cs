namespace Failover.Configuration;

/// <summary>One configured member. The key is relative to the section, and the address is not parsed.</summary>
internal sealed record MemberEntry(string Key, string Name, string Address);
