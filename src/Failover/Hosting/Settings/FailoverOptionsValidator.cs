using Failover.Configuration;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace Failover.Hosting;

/// <summary>Validates the options when the host starts, and reports all errors together.</summary>
internal sealed class FailoverOptionsValidator(
    FailoverRegistrations registrations, IHostEnvironment? environment = null, IConfiguration? configuration = null)
    : IValidateOptions<FailoverOptions>
{
    /// <inheritdoc />
    public ValidateOptionsResult Validate(string? name, FailoverOptions options)
    {
        // Reported alone, because the missing settings would cause other, misleading errors.
        if (UnboundSectionRule.Check(options, registrations, configuration) is { } unbound)
        {
            return ValidateOptionsResult.Fail(unbound);
        }

        var problems = new ConfigurationProblems(registrations.SectionPath) { Rejected = registrations.RejectedKeys };
        GeneralRules.Check(options, problems);

        // These rules depend on the voters, and would take an incomplete list for the configured one.
        if (!options.AreVotersRejected)
        {
            MemberRules.Check(options, environment, problems);
            DataDirectoryRule.Check(options, environment, problems);
            TlsRules.Check(options, problems);
        }

        AlertRules.Check(options.Alerts, problems);
        TimingRules.Check(options, problems);
        ElectionOptionsRules.Check(options, registrations, problems);
        List<string> messages = [.. registrations.ConfigurationMessages, .. problems.Messages];

        // A misread value may be the cause of an error, so the warnings are included.
        return messages.Count == 0 ? ValidateOptionsResult.Success : ValidateOptionsResult.Fail([.. messages, .. registrations.Warnings]);
    }
}
