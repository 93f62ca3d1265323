namespace Failover.AspNetCore.Dashboard;

/// <summary>An embedded file.</summary>
/// <param name="Path">Its path below the prefix.</param>
/// <param name="ContentType">Its media type.</param>
/// <param name="Content">Its bytes.</param>
/// <param name="Tag">Its ETag, including the quotes.</param>
internal sealed record DashboardFile(string Path, string ContentType, ReadOnlyMemory<byte> Content, string Tag);
