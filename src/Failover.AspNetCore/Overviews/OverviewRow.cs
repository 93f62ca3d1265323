namespace Failover.AspNetCore.Overviews;

/// <summary>A row of the table of elections. Exactly one property is set.</summary>
internal sealed record OverviewRow(ElectionRow? Election, SetRow? Set);
