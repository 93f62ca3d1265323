using Failover.Configuration;

namespace Failover.Transport;

/// <summary>This member's certificates cannot be used. The message names the setting to correct.</summary>
/// <param name="setting">The configuration key, relative to the cluster's section.</param>
/// <param name="value">The configured value.</param>
/// <param name="problem">What is wrong with the value.</param>
/// <param name="inner">The underlying exception, if any.</param>
internal sealed class CredentialsException(string setting, string? value, string problem, Exception? inner = null)
    : Exception($"{setting} = {ConfigurationProblems.Show(value)}: {problem}", inner)
{
    public string Setting { get; } = setting;

    public string? Value { get; } = value;

    public string Problem { get; } = problem;
}
