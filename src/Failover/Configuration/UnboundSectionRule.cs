using Microsoft.Extensions.Configuration;

namespace Failover.Configuration;

/// <summary>Rejects a single-member cluster that exists only because the application did not pass its configuration section.</summary>
internal static class UnboundSectionRule
{
    private const string Section = "Failover";

    /// <summary>Returns the error, or null if the voters were chosen or read, or if the host's configuration lists none.</summary>
    public static string? Check(FailoverOptions options, IConfiguration? host)
    {
        if (host is null || options is { HasChosenVoters: true } or { Members.Count: > 0 } or { Join.Count: > 0 })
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
                $"a separate cluster. Call AddFailover(builder.Configuration.GetSection(\"{Section}\")). To run a single member in a " +
                "test, call UseClusterOfOne."
            : null;
    }
}
