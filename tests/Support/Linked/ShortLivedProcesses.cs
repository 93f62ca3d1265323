using System.Runtime.CompilerServices;

namespace Failover.TestSupport;

/// <summary>Processes that tests start live for seconds, and need not prepare for a long life.</summary>
internal static class ShortLivedProcesses
{
    [ModuleInitializer]
    internal static void SaveTime()
    {
        // The runtime would spend up to half of their processor time on optimising each method that was called 30 times: with this it waits
        // for 65,536 calls, which the variable takes as a hexadecimal number.
        Environment.SetEnvironmentVariable("DOTNET_TC_CallCountThreshold", "10000");
        Environment.SetEnvironmentVariable("Failover__WarmUp", "false");
    }
}
