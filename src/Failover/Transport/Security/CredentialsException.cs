using Failover.Configuration;

namespace Failover.Transport;

/// <summary>This member's certificates cannot be used. The message names the setting to correct.</summary>
/// <remarks>The setting is a configuration key, relative to the cluster's section.</remarks>
internal sealed class CredentialsException(string setting, string? value, string problem, Exception? inner = null)
    : Exception($"{setting} = {ConfigurationProblems.Show(value)}: {problem}", inner)
{
    public string Setting { get; } = setting;

    public string? Value { get; } = value;

    public string Problem { get; } = problem;
}
