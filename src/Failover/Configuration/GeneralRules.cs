namespace Failover.Configuration;

/// <summary>Validates the settings that do not concern members, timing or elections.</summary>
internal static class GeneralRules
{
    private const int MaxLabels = 32;
    private const int MaxLabelLength = 200;
    private const int MaxAddressLength = 500;

    public static void Check(FailoverOptions options, ConfigurationProblems problems)
    {
        problems.CheckName(nameof(options.ClusterId), options.ClusterId ?? string.Empty, "a cluster's id");
        problems.CheckEnum(nameof(options.CrashDetection), options.CrashDetection);
        problems.CheckEnum(nameof(options.NonVoterCommands), options.NonVoterCommands);
        if (options.AdvertisedAddress is { Length: > MaxAddressLength } address)
        {
            problems.Add(nameof(options.AdvertisedAddress), address, $"must be at most {MaxAddressLength} characters long.");
        }

        if (options.DataDirectory is { } directory)
        {
            CheckDirectory(nameof(options.DataDirectory), directory, problems);
        }

        CheckLabels(options.Labels, problems);
    }

    private static void CheckDirectory(string key, string directory, ConfigurationProblems problems)
    {
        if (string.IsNullOrWhiteSpace(directory) || directory.Contains('\0', StringComparison.Ordinal))
        {
            problems.Add(key, directory, "must be a path. Remove the setting to use the default.");
        }
        else if (PathRules.FindProblem(directory) is { } problem)
        {
            problems.Add(key, directory, problem);
        }
    }

    private static void CheckLabels(IDictionary<string, string> labels, ConfigurationProblems problems)
    {
        if (labels.Count > MaxLabels)
        {
            problems.Add("Labels", labels.Count, $"a member has at most {MaxLabels} labels.");
        }

        foreach (var (name, value) in labels)
        {
            problems.CheckName($"Labels:{name}", name, "a label's name");
            if (value is null or { Length: > MaxLabelLength })
            {
                problems.Add($"Labels:{name}", value, $"must be a string of at most {MaxLabelLength} characters.");
            }
        }
    }
}
