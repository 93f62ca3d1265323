using Microsoft.Extensions.Configuration;

namespace Failover.Configuration;

/// <summary>Finds settings that have no effect, because they are in a part of the configuration that nothing reads.</summary>
internal static class MisplacedSettings
{
    private const string Alerts = nameof(FailoverOptions.Alerts);
    private const string Elections = nameof(FailoverOptions.Elections);

    /// <summary>
    /// Describes those at the top level of the host's configuration. They cause only a warning, because they may be the application's own.
    /// </summary>
    public static IEnumerable<string> Describe(FailoverOptions options, IConfiguration? host, string section)
    {
        if (host is null)
        {
            return [];
        }

        return Find(options, host).Select(found =>
            $"{found.Key} is set outside the {section} section, so {found.Effect}. " +
            $"If it is meant for Failover, move it to {section}:{found.Key}.");
    }

    /// <summary>Covers the settings whose absence no other error reveals: alert receivers, TLS and promotion policies.</summary>
    public static IEnumerable<UnreadSetting> Find(FailoverOptions options, IConfiguration unread)
    {
        string[] receivers = [$"{Alerts}:{nameof(AlertOptions.Webhook)}", $"{Alerts}:{nameof(AlertOptions.Command)}"];
        if (!options.Alerts.IsConfigured && Array.Find(receivers, IsSet) is { } receiver)
        {
            yield return new UnreadSetting(receiver, "this member sends no notifications");
        }

        const string Authority = $"{nameof(FailoverOptions.Tls)}:{nameof(TlsOptions.Authority)}";
        if (!options.Tls.IsConfigured && IsSet(Authority))
        {
            yield return new UnreadSetting(Authority, "connections between members do not use TLS");
        }

        foreach (var election in unread.GetSection(Elections).GetChildren())
        {
            var key = $"{Elections}:{election.Key}:{nameof(ElectionOptions.Promotion)}:{nameof(PromotionOptions.Policy)}";
            if (IsSet(key)
                && options.Elections.TryGetValue(election.Key, out var own)
                && !string.Equals(own.Promotion.Policy, unread[key]!.Trim(), StringComparison.OrdinalIgnoreCase))
            {
                yield return new UnreadSetting(key, $"the policy of {election.Key} is {own.Promotion.Policy}");
            }
        }

        bool IsSet(string key) => !string.IsNullOrWhiteSpace(unread[key]);
    }
}
