using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Runtime.Loader;

namespace Failover.Benchmarks.OldClusters;

/// <summary>Runs this program with the libraries of another build, so that a release needs no copy of a newer benchmark.</summary>
[UnconditionalSuppressMessage("Trimming", "IL2026", Justification = "This suite runs only with the JIT.")]
internal sealed class BuildContext(string directory) : AssemblyLoadContext
{
    public void Run(string[] arguments) => LoadFromAssemblyPath(MemberBuild.Own.Program).EntryPoint!.Invoke(null, [arguments]);

    protected override Assembly? Load(AssemblyName assemblyName) => assemblyName.Name is "Failover" or "Failover.Core"
        ? LoadFromAssemblyPath(Path.Combine(directory, $"{assemblyName.Name}.dll"))
        : null;
}
