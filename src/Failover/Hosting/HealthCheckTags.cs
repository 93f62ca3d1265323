using Failover.Configuration;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Failover.Hosting;

/// <summary>Decides which health checks the tags of <c>UseHealthChecks</c> select.</summary>
internal static class HealthCheckTags
{
    // Checks with this tag examine the member itself. One that fails while the member is not the leader would keep it from ever leading.
    private const string OwnTag = "failover";

    /// <summary>Whether the check counts. Null selects all of the application's checks.</summary>
    public static bool Selects(IEnumerable<string>? tags, HealthCheckRegistration check) =>
        !check.Tags.Contains(OwnTag) && (tags is null || tags.Intersect(check.Tags, StringComparer.Ordinal).Any());

    /// <summary>Returns the probable fix for a tag that selects none of the checks. A tag read from a missing setting is null.</summary>
    public static string HintFor(string? tag, ICollection<HealthCheckRegistration> checks)
    {
        const string AddTag = "Add the tag to your check with the tags parameter of AddCheck.";
        HealthCheckRegistration[] selectable = [.. checks.Where(check => Selects(null, check))];
        if (Typos.FindIntended(tag ?? "", selectable.SelectMany(check => check.Tags)) is { } intended)
        {
            return $"Did you mean '{intended}'? Tags are case-sensitive.";
        }

        if (Array.Find(selectable, check => string.Equals(check.Name, tag, StringComparison.OrdinalIgnoreCase)) is { } named)
        {
            return $"'{named.Name}' is the name of a check, not a tag. {AddTag}";
        }

        var isOnOwnCheck = checks.Any(check => check.Tags.Contains(tag, StringComparer.Ordinal));
        return isOnOwnCheck ? $"Failover's own checks do not count. {AddTag}" : AddTag;
    }
}
