namespace Failover.Cli.Commands;

/// <summary>The options that change a policy. Omitted options keep their values.</summary>
internal sealed class PolicyOptions
{
    private const string Never = "never";
    private const string None = "none";

    private readonly Option<string?> _name = Parsers.Text(
        "--name",
        $"{PromotionPolicy.AutomaticName}, {PromotionPolicy.OperatorApprovedName}, {PromotionPolicy.WithinLimitsName}, " +
        "or one that the application registered.",
        100,
        "policy");

    private readonly Option<int?> _approvals = Parsers.Count(
        "--approvals", "How many distinct operators must approve.", 1, PolicyLimits.Approvals);

    private readonly Option<TimeSpan?> _requestTimeout = Parsers.Duration(
        "--request-timeout",
        "How long a request waits for a decision, for example 5m; or never.",
        PolicyLimits.MinTime,
        PolicyLimits.MaxTime,
        Never);

    private readonly Option<string?> _onTimeout =
        Parsers.Word("--on-timeout", "What to do when a request times out.", "escalate", "withdraw", "promote");

    private readonly Option<bool?> _approveFirstLeader = new("--approve-first-leader")
    {
        Description = "Whether the first leader of a new election needs approval.",
        HelpName = "true|false",
    };

    private readonly Option<bool?> _approveReturn = new("--approve-return")
    {
        Description = "Whether the previous leader needs approval if it returns before a decision.",
        HelpName = "true|false",
    };

    private readonly Option<bool?> _automaticHandover = new("--automatic-handover")
    {
        Description = "Whether a graceful shutdown or a drain hands over without approval. Failures still need it.",
        HelpName = "true|false",
    };

    private readonly Option<int?> _maxPromotions = Parsers.Count(
        "--most-promotions",
        "For automatic-within-limits: the maximum number of automatic promotions per --window; or none.",
        1,
        PolicyLimits.Promotions,
        None);

    private readonly Option<TimeSpan?> _window = Parsers.Duration(
        "--window", "For automatic-within-limits: the window for --most-promotions.", PolicyLimits.MinTime, PolicyLimits.MaxTime);

    private readonly Option<string?> _withinLabel = Parsers.Text(
        "--within-label",
        "For automatic-within-limits: a label, such as zone, that the old and new leader must share; or none.",
        100,
        "label");

    public PolicyOptions()
    {
        _name.CompletionSources.Add(PromotionPolicy.AutomaticName, PromotionPolicy.OperatorApprovedName, PromotionPolicy.WithinLimitsName);
    }

    private Option[] All =>
    [
        _name, _approvals, _requestTimeout, _onTimeout, _approveFirstLeader, _approveReturn, _automaticHandover, _maxPromotions, _window,
        _withinLabel,
    ];

    public void AddTo(Command command)
    {
        foreach (var option in All)
        {
            command.Options.Add(option);
        }

        command.Validators.Add(result =>
        {
            if (All.All(option => result.GetResult(option) is null or { Implicit: true }))
            {
                result.AddError($"Nothing to change: specify at least one of {string.Join(", ", All.Select(option => option.Name))}.");
            }
        });
    }

    /// <summary>Returns the specified options other than the name. The automatic policy ignores all of them.</summary>
    public string[] FindApprovalOptions(Call call) =>
        [.. All.Where(option => option != _name && call.Parse.GetResult(option) is { Implicit: false }).Select(option => option.Name)];

    /// <summary>Returns the policy with the specified options applied.</summary>
    public PromotionPolicy Apply(Call call, PromotionPolicy policy) => policy with
    {
        Name = call.Get(_name) ?? policy.Name,
        Approvals = call.Get(_approvals) ?? policy.Approvals,
        RequestTimeoutMs = call.Get(_requestTimeout) is { } timeout ? Positive((long)timeout.TotalMilliseconds) : policy.RequestTimeoutMs,
        OnRequestTimeout = call.Get(_onTimeout) is { } action
            ? Enum.Parse<RequestTimeoutAction>(action, ignoreCase: true)
            : policy.OnRequestTimeout,
        ApproveFirstLeader = call.Get(_approveFirstLeader) ?? policy.ApproveFirstLeader,
        ApproveReturn = call.Get(_approveReturn) ?? policy.ApproveReturn,
        AutomaticHandover = call.Get(_automaticHandover) ?? policy.AutomaticHandover,
        MostPromotions = call.Get(_maxPromotions) is { } max ? (int?)Positive(max) : policy.MostPromotions,
        WindowMs = (long?)call.Get(_window)?.TotalMilliseconds ?? policy.WindowMs,
        WithinLabel = call.Get(_withinLabel) is { } label ? LabelOrNull(label) : policy.WithinLabel,
    };

    /// <summary>Maps zero, which represents "never" and "none", to null.</summary>
    private static long? Positive(long value) => value > 0 ? value : null;

    private static string? LabelOrNull(string label) => label == None ? null : label;
}
