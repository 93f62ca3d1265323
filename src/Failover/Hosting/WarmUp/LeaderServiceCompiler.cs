using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Runtime.CompilerServices;
using Microsoft.Extensions.Hosting;

namespace Failover.Hosting;

/// <summary>
/// JIT-compiles the entry points of the application's leader services. A <see cref="WarmUpCluster"/> cannot do that, because only a leader
/// may run them (docs/design/warm-up.md).
/// </summary>
internal static class LeaderServiceCompiler
{
    private const BindingFlags OfInstance = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;

    /// <summary>Compiles a service without running any of its code.</summary>
    /// <param name="service">A <see cref="LeaderService"/> or an <see cref="IHostedService"/>.</param>
    [UnconditionalSuppressMessage("Trimming", "IL2070", Justification = "What was trimmed is never called.")]
    public static void Compile(Type service)
    {
        // Checked here because the Native AOT compiler does not recognize this guard in an async caller, and warns the application.
        if (!RuntimeFeature.IsDynamicCodeSupported)
        {
            return;
        }

        foreach (var constructor in service.GetConstructors())
        {
            Prepare(constructor);
        }

        foreach (var method in service.GetMethods(OfInstance))
        {
            if (method.Name is nameof(LeaderService.ExecuteAsync) or nameof(IHostedService.StartAsync))
            {
                Prepare(method);
                CompileBody(method);
            }
        }
    }

    /// <summary>The body of an async method is a method of its state machine.</summary>
    [RequiresDynamicCode("Native code has nothing to compile.")]
    [UnconditionalSuppressMessage("Trimming", "IL2075", Justification = "What was trimmed is never called.")]
    [UnconditionalSuppressMessage("Trimming", "IL2060", Justification = "Start asks nothing of its type but that it is a state machine.")]
    private static void CompileBody(MethodInfo method)
    {
        if (method.GetCustomAttribute<AsyncStateMachineAttribute>()?.StateMachineType is { IsGenericType: false } machine)
        {
            Prepare(machine.GetMethod(nameof(IAsyncStateMachine.MoveNext), OfInstance));
            if (typeof(AsyncTaskMethodBuilder).GetMethod(nameof(AsyncTaskMethodBuilder.Start)) is { } start)
            {
                RuntimeHelpers.PrepareMethod(start.MakeGenericMethod(machine).MethodHandle, [machine.TypeHandle]);
            }
        }
    }

    /// <summary>Generic methods are skipped, and compiled at their first call.</summary>
    private static void Prepare(MethodBase? method)
    {
        if (method is { IsAbstract: false, IsGenericMethod: false, DeclaringType.IsGenericType: false })
        {
            RuntimeHelpers.PrepareMethod(method.MethodHandle);
        }
    }
}
