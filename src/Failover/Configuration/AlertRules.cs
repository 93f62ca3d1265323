namespace Failover.Configuration;

/// <summary>Validates the alert settings.</summary>
internal static class AlertRules
{
    public static void Check(AlertOptions alerts, ConfigurationProblems problems)
    {
        problems.CheckRange(
            $"Alerts:{nameof(alerts.NobodyLeadsFor)}", alerts.NobodyLeadsFor, TimeSpan.FromSeconds(1), TimeSpan.FromDays(1));
        if (alerts.VoterDownFor is { } voterDownFor)
        {
            problems.CheckRange($"Alerts:{nameof(alerts.VoterDownFor)}", voterDownFor, TimeSpan.FromSeconds(1), TimeSpan.FromDays(1));
        }

        if (alerts.Webhook is { } webhook
            && !(Uri.TryCreate(webhook, UriKind.Absolute, out var address) && address.Scheme is "http" or "https"))
        {
            // The value is not shown, because a webhook URL is a secret.
            problems.Add($"Alerts:{nameof(alerts.Webhook)}", "…", "must be a URL such as https://hooks.example/on-call.");
        }

        if (alerts.Command is { } command && string.IsNullOrWhiteSpace(command))
        {
            problems.Add($"Alerts:{nameof(alerts.Command)}", command, "must be the path of a program, without arguments.");
        }
    }
}
