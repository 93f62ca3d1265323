using Failover.Hosting.Offline;

namespace Failover.Cli.Verbs;

internal sealed class DoctorVerb : Verb
{
    private readonly Argument<string[]> _directories = new("directories")
    {
        Description = "Data directories on this machine.",
        Arity = ArgumentArity.OneOrMore,
    };

    public DoctorVerb()
        : base(
            "doctor",
            "Says what data directories hold, whether their members can start with them, and what to do. It changes nothing, and asks no cluster.",
            new Example("doctor /var/lib/shop", "Whose it is, who votes, how far its log goes, and who led what."),
            new Example("doctor n1-data n2-data", "Also says which of them goes furthest.")) =>
        Arguments.Add(_directories);

    public override bool AsksCluster(ParseResult parse) => false;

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

        if (found.Count(one => !one.IsUsable && one.Condition != DirectoryCondition.Refused) is > 0 and var unfit)
        {
            throw new CliException(
                ExitCode.Failed,
                found.Count == 1 ? "No member can use this directory." : $"No member can use {Words.Number(unfit)} of these {Words.Number(found.Count)} directories.");
        }

        if (found.FirstOrDefault(one => one.Condition == DirectoryCondition.Refused) is { } unexamined)
        {
            throw new CliException(ExitCode.Failed, $"{unexamined.Directory} could not be examined. This is no evidence of damage.");
        }
    }
}
