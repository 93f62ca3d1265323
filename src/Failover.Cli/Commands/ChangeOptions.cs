namespace Failover.Cli.Commands;

/// <summary>The options of a command that changes state. It takes a reason, and is confirmed if the change is irreversible.</summary>
internal sealed class ChangeOptions
{
    private readonly Command _command;
    private readonly ReasonRule _reasonRule;
    private readonly bool _confirms;

    /// <summary>Adds the options to a command.</summary>
    public ChangeOptions(Command command, ReasonRule reasonRule, bool confirms)
    {
        (_command, _reasonRule, _confirms) = (command, reasonRule, confirms);
        Reason = Parsers.Sentence("--reason", $"The reason to record in the audit trail.{Describe(reasonRule)}", CommandLimits.Reason);
        command.Options.Add(Reason);
        command.Options.Add(DryRun);
        command.Options.Add(Yes);
        if (!confirms)
        {
            Yes.Description = "Has no effect, because this command does not prompt.";
        }
    }

    public Option<string?> Reason { get; }

    public Option<bool> DryRun { get; } = new("--dry-run") { Description = "Show what would happen, and change nothing." };

    public Option<bool> Yes { get; } = new("--yes", "-y")
    {
        Description = "Skip the confirmation prompt. Required without a terminal, and with --output json.",
    };

    /// <summary>Overrides objections; null if the command has no such option.</summary>
    public Option<bool>? Force { get; private set; }

    public void AddForce(string description) => _command.Options.Add(Force = new("--force") { Description = description });

    public bool IsForced(Call call) => Force is not null && call.Get(Force);

    /// <summary>Rejects a command line that lacks a required reason, or needs a confirmation that is impossible.</summary>
    /// <param name="call">The invocation.</param>
    /// <param name="key">The given idempotency key, or null. Without it, a suggested retry could take effect a second time.</param>
    public void Check(Call call, string? key = null)
    {
        if (call.Get(Reason) is null && (_reasonRule == ReasonRule.Required || (_reasonRule == ReasonRule.WithForce && IsForced(call))))
        {
            throw CliException.Usage(
                $"{_command.Name} needs a reason{(_reasonRule == ReasonRule.WithForce ? " with --force" : "")}, for the audit trail.",
                call.Repeat(("--reason", "why")));
        }

        if (NeedsConfirmation(call) && (call.IsJson || !call.Host.CanPrompt))
        {
            var why = call.IsJson ? "--output json disables the prompt" : "there is no terminal";
            throw CliException.Usage(
                $"{_command.Name} needs a confirmation, but {why}. Nothing was done.",
                "Add --yes to skip the confirmation, or --dry-run to see what would happen:",
                $"{call.Repeat(("--idempotency-key", key))} --yes");
        }
    }

    /// <summary>Whether the user must confirm the change. For several elections, a terminal user confirms a reversible one too.</summary>
    public bool NeedsConfirmation(Call call, bool isForSeveral = false) =>
        (_confirms || (isForSeveral && call.Host.CanPrompt && !call.IsJson)) && !call.Get(Yes) && !call.Get(DryRun);

    /// <summary>Prompts for confirmation if it is required and the prompt is not empty.</summary>
    /// <exception cref="CliException">The user declined.</exception>
    public async Task ConfirmAsync(Call call, string prompt, bool isForSeveral, CancellationToken cancellationToken)
    {
        if (!NeedsConfirmation(call, isForSeveral) || prompt.Length == 0)
        {
            return;
        }

        call.Printer.Prompt($"{prompt} [y/N]");
        var input = await call.Host.In.ReadLineAsync(cancellationToken);
        if (input?.Trim().ToUpperInvariant() is not ("Y" or "YES"))
        {
            throw new CliException(ExitCode.Failed, "Nothing was done.");
        }
    }

    private static string Describe(ReasonRule rule) => rule switch
    {
        ReasonRule.Required => " Required.",
        ReasonRule.WithForce => " Required with --force.",
        _ => "",
    };
}
