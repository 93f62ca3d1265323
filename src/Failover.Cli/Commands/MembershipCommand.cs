using Failover.Elections;

namespace Failover.Cli.Commands;

/// <summary>A command that changes the voters. It previews the new voter set before the prompt.</summary>
internal abstract class MembershipCommand(string name, string description, params Example[] examples)
    : MemberCommand(name, description, ReasonRule.Required, confirms: true, examples)
{
    /// <summary>The argument that names the voter to remove, or null.</summary>
    protected virtual Argument<string>? Removed => null;

    /// <summary>The argument that names the new voter, or null.</summary>
    protected virtual Argument<string>? Added => null;

    protected sealed override async Task<Plan> PlanAsync(Call call, CancellationToken cancellationToken)
    {
        var plan = await base.PlanAsync(call, cancellationToken);
        await ShowDryRunAsync(call, plan, cancellationToken);
        return plan;
    }

    protected sealed override async Task<OperatorResult> AmendAsync(Call call, OperatorResult result, CancellationToken cancellationToken)
    {
        if (call.IsJson)
        {
            return result;
        }

        var status = await TryReadStatusAsync(call, cancellationToken);
        var message = result.IsDryRun && status is not null
            ? VoterText.DescribeDryRun(result.Message, status.Voters, NameOf(Removed), NameOf(Added))
            : VoterText.DescribeChange(result.Message, status?.Voters);
        return result with { Message = message };

        string? NameOf(Argument<string>? argument) =>
            argument is null ? null : KnownNames.FindMember(call.Get(argument), status.Members.Select(known => known.Name));
    }

    /// <summary>With <c>--yes</c> no dry run has shown the address of a new voter, and the result does not contain it.</summary>
    protected async Task ShowAddressAsync(Call call, string member, CancellationToken cancellationToken)
    {
        if (Change.NeedsConfirmation(call) || await TryReadStatusAsync(call, cancellationToken) is not { } status)
        {
            return;
        }

        var voters = status.Members.Where(known => !known.IsJoined).ToArray();
        if (voters.FirstOrDefault(voter => voter.Name.Equals(member, StringComparison.OrdinalIgnoreCase)) is { } added)
        {
            call.Printer.Note($"{VoterAddress.Describe(added.Name, added.ClusterAddress, voters.Select(voter => voter.ClusterAddress))}.");
        }
    }

    protected static Option<string?> AddressOption() => Parsers.AddressOption(
        "--address", "The member's cluster address. Default: its ClusterAddress setting, or an address at which it responds.");

    private static async Task<ClusterStatus?> TryReadStatusAsync(Call call, CancellationToken cancellationToken)
    {
        try
        {
            return await call.GetStatusAsync(StatusScope.NoElections, cancellationToken);
        }
        catch (CliException)
        {
            // The change has succeeded, and an operator who may make it need not be allowed to read the status.
            return null;
        }
    }
}
