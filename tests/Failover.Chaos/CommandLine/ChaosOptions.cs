using Failover.Chaos.Plans;

namespace Failover.Chaos.CommandLine;

/// <summary>The arguments of a chaos run. <see cref="HelpText"/> describes them.</summary>
internal sealed class ChaosOptions
{
    private const double DefaultMinutes = 1;

    private double? _minutes;
    private int? _seed;
    private FaultGroup? _group;

    public TimeSpan Length => TimeSpan.FromMinutes(_minutes ?? DefaultMinutes);

    public int Seed => _seed ?? ChaosSettings.Seed;

    public IReadOnlyList<FaultGroup> Groups => _group is { } group ? [group] : Enum.GetValues<FaultGroup>();

    public FaultKind? Fault { get; private set; }

    public string? ReportPath { get; private set; }

    public bool ContinuesAfterViolation { get; private set; }

    public static bool IsOption(string argument) => argument.StartsWith("--", StringComparison.Ordinal);

    /// <summary>Throws <see cref="UsageException"/> if the arguments are invalid.</summary>
    public static ChaosOptions Parse(string[] args)
    {
        var options = new ChaosOptions();
        var remaining = new Queue<string>(args);
        while (remaining.TryDequeue(out var option))
        {
            options.Read(option, remaining);
        }

        if (options.Fault is { } fault)
        {
            options.SelectGroupOf(fault);
        }
        else if (options._minutes is null)
        {
            throw new UsageException("Specify --fault or --minutes.");
        }

        return options;
    }

    private static string TakeValue(string option, Queue<string> remaining) =>
        remaining.TryDequeue(out var value) && value.Length > 0 && !IsOption(value)
            ? value
            : throw new UsageException($"{option} requires a value.");

    private void Read(string option, Queue<string> remaining)
    {
        switch (option)
        {
            case "--fault":
                Fault = OptionValue.Name<FaultKind>(option, TakeValue(option, remaining));
                break;
            case "--group":
                _group = OptionValue.Name<FaultGroup>(option, TakeValue(option, remaining));
                break;
            case "--minutes":
                _minutes = OptionValue.Number(option, TakeValue(option, remaining));
                break;
            case "--seed":
                _seed = OptionValue.Integer(option, TakeValue(option, remaining));
                break;
            case "--report":
                ReportPath = TakeValue(option, remaining);
                break;
            case "--go-on":
                ContinuesAfterViolation = true;
                break;
            default:
                throw new UsageException($"Unknown option '{option}'.");
        }
    }

    private void SelectGroupOf(FaultKind fault)
    {
        var groups = FaultCatalog.GroupsOf(fault);
        _group ??= groups[0];
        if (!groups.Contains(_group.Value))
        {
            throw new UsageException($"The group {_group} has no fault {fault}. Omit --group, or use {string.Join(" or ", groups)}.");
        }
    }
}
