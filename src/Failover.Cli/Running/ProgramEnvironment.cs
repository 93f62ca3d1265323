using System.Text.RegularExpressions;

namespace Failover.Cli.Running;

/// <summary>The environment variables of the program.</summary>
internal static partial class ProgramEnvironment
{
    public const string Election = "FAILOVER_ELECTION";
    public const string Member = "FAILOVER_MEMBER";
    public const string Term = "FAILOVER_TERM";

    /// <summary>Whether a variable holds one of the wrapper's secrets, or its connection to systemd.</summary>
    public static bool IsPrivate(string name) => Private().IsMatch(name.Replace("__", ":", StringComparison.Ordinal));

    // The host also reads settings from variables with these two prefixes.
    [GeneratedRegex(
        "^(DOTNET_|ASPNETCORE_)?(FAILOVER_TOKEN|NOTIFY_SOCKET|(Operators|Viewers):.+|(Failover|Kestrel):.+:(Password|Webhook))$",
        RegexOptions.IgnoreCase)]
    private static partial Regex Private();
}
