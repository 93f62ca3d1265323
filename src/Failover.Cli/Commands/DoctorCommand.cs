using Failover.Membership;

namespace Failover.Cli.Commands;

internal sealed class DoctorCommand : CliCommand
{
    private readonly Argument<string[]> _directories = new("directories")
    {
        Description = "Data directories on this machine.",
        Arity = ArgumentArity.OneOrMore,
    };

    public DoctorCommand()
        : base(
            "doctor",
            "Inspects data directories. It reports whether they are usable, suggests the next step, and changes nothing.",
            new Example("doctor /var/lib/shop", "Shows the member, the voters, the log position and the last leaders."),
            new Example("doctor n1-data n2-data", "Also shows which directory has the most up-to-date log.")) =>
        Arguments.Add(_directories);

    public override bool IsClient => false;

    public override async Task RunAsync(Call call, CancellationToken cancellationToken)
    {
        List<DirectoryReport> found = [];
        foreach (var directory in call.Parse.GetValue(_directories)!)
        {
            found.Add(await DirectoryExamination.ReadAsync(directory, call.Clock, cancellationToken));
        }

        if (call.IsJson)
        {
            call.Printer.Json(found, DirectoryJson.Default.IReadOnlyListDirectoryReport);
        }
        else
        {
            DirectoryView.Print(call.Printer, found, call.Clock);
        }

        var unusable = found.Count(one => !one.IsUsable && one.Condition != DirectoryCondition.Refused);
        if (unusable > 0)
        {
            throw new CliException(
                ExitCode.Failed,
                found.Count == 1
                    ? "This directory is unusable."
                    : $"{Words.Number(unusable)} of {Words.Number(found.Count)} directories cannot be used.");
        }

        if (found.FirstOrDefault(one => one.Condition == DirectoryCondition.Refused) is { } unexamined)
        {
            throw new CliException(ExitCode.Failed, $"{unexamined.Directory} could not be examined. This does not indicate damage.");
        }
    }
}
