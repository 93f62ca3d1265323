using Microsoft.Extensions.Configuration;

namespace Failover.Configuration;

/// <summary>Rejects a member that would run without important settings, because the application did not pass their section.</summary>
internal static class UnboundSectionRule
{
    private const string Section = FailoverRegistrations.DefaultSection;
    private const string MissingCall = $"AddFailover(builder.Configuration.GetSection(\"{Section}\"))";

    /// <summary>There may be thousands of elections.</summary>
    private const int MaxListed = 5;

    /// <summary>Returns the error, or null.</summary>
    public static string? Check(FailoverOptions options, FailoverRegistrations registrations, IConfiguration? host) =>
        host is null ? null : CheckVoters(options, host) ?? CheckOtherSettings(options, registrations, host);

    /// <summary>Returns null if the voters were chosen or read, or if the host's configuration lists none.</summary>
    private static string? CheckVoters(FailoverOptions options, IConfiguration host)
    {
        if (options is { HasChosenVoters: true } or { Members.Count: > 0 } or { Join.Count: > 0 })
        {
            return null;
        }

        // The section was read, and its value has its own error.
        if (options.IsJoinPresent || options.HasMembersValue)
        {
            return null;
        }

        string[] keys = [$"{Section}:{nameof(options.Members)}", $"{Section}:{nameof(options.Join)}"];
        return keys.FirstOrDefault(key => ConfigurationReader.HasValue(host.GetSection(key))) is { } set
            ? $"{set} is set in the host's configuration, but that section was not passed to AddFailover, so every replica would lead " +
                $"a separate cluster. Call {MissingCall}. To run a single member in a test, call UseClusterOfOne."
            : null;
    }

    private static string? CheckOtherSettings(FailoverOptions options, FailoverRegistrations registrations, IConfiguration host)
    {
        // Code may override a section that was read, and a test replaces the deployment's settings on purpose.
        if (registrations.ReadsDefaultSection || options.IsStandaloneForTest || options.IsInTestCluster)
        {
            return null;
        }

        string[] unread =
        [
            .. MisplacedSettings.Find(options, host.GetSection(Section))
                .Take(MaxListed)
                .Select(found => $"{Section}:{found.Key} is set, but {found.Effect}."),
        ];
        if (unread is [])
        {
            return null;
        }

        return $"The {Section} section of the host's configuration was not passed to AddFailover. {string.Join(' ', unread)} " +
            $"Call {MissingCall} after your other calls of AddFailover, or delete the settings that should not apply.";
    }
}
