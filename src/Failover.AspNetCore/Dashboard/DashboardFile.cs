namespace Failover.AspNetCore.Dashboard;

/// <summary>An embedded file. The path is relative to the prefix, and the ETag includes its quotes.</summary>
internal sealed record DashboardFile(string Path, string ContentType, ReadOnlyMemory<byte> Content, string Tag);
