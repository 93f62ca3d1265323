/// <summary>Called by the runtime before the sample starts. It makes ASP.NET Core run this assembly's hosting startup.</summary>
#pragma warning disable CA1050 // The runtime requires this name, without a namespace.
internal static class StartupHook
#pragma warning restore CA1050
{
    public static void Initialize() =>
        Environment.SetEnvironmentVariable("ASPNETCORE_HOSTINGSTARTUPASSEMBLIES", typeof(StartupHook).Assembly.GetName().Name);
}
