namespace Failover.Cli.Commands;

/// <summary>The number of the audit record that has the hash of <c>--head</c>, and how many records follow it.</summary>
internal sealed record EarlierHead(long Number, long Following);
