using Microsoft.Extensions.Configuration;

namespace Failover.Configuration;

/// <summary>
/// Finds settings at the top level of the host's configuration, where nothing reads them. They cause only a warning, because they may be
/// the application's own.
/// </summary>
internal static class MisplacedSettings
{
    private const string Alerts = nameof(FailoverOptions.Alerts);
    private const string Elections = nameof(FailoverOptions.Elections);

    /// <summary>Covers the settings whose absence no other error reveals: alert receivers, TLS and promotion policies.</summary>
    public static IEnumerable<string> Describe(FailoverOptions options, IConfiguration? host, string section)
    {
        if (host is null)
        {
            yield break;
        }

        string[] receivers = [$"{Alerts}:{nameof(AlertOptions.Webhook)}", $"{Alerts}:{nameof(AlertOptions.Command)}"];
        if (!options.Alerts.IsConfigured && Array.Find(receivers, IsSet) is { } receiver)
        {
            yield return Warn(receiver, "this member sends no notifications");
        }

        const string Authority = $"{nameof(FailoverOptions.Tls)}:{nameof(TlsOptions.Authority)}";
        if (!options.Tls.IsConfigured && IsSet(Authority))
        {
            yield return Warn(Authority, "connections between members do not use TLS");
        }

        foreach (var election in host.GetSection(Elections).GetChildren())
        {
            var key = $"{election.Path}:{nameof(ElectionOptions.Promotion)}:{nameof(PromotionOptions.Policy)}";
            if (IsSet(key)
                && options.Elections.TryGetValue(election.Key, out var own)
                && !string.Equals(own.Promotion.Policy, host[key], StringComparison.OrdinalIgnoreCase))
            {
                yield return Warn(key, $"the policy of {election.Key} is {own.Promotion.Policy}");
            }
        }

        bool IsSet(string key) => !string.IsNullOrWhiteSpace(host[key]);

        string Warn(string key, string effect) =>
            $"{key} is set outside the {section} section, so {effect}. If it is meant for Failover, move it to {section}:{key}.";
    }
}
