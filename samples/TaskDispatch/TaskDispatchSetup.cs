using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Options;
using TaskDispatch.Dispatching;
using TaskDispatch.Endpoints;
using TaskDispatch.Producing;
using TaskDispatch.Records;
using TaskDispatch.Store;
using TaskDispatch.Working;

namespace TaskDispatch;

/// <summary>Registers the service. The election comes from Failover, which <c>Program.cs</c> adds.</summary>
public static class TaskDispatchSetup
{
    /// <summary>Adds everything but the election.</summary>
    /// <param name="services">The host's services.</param>
    /// <param name="configuration">The section <see cref="TaskDispatchOptions.Section"/>.</param>
    public static IServiceCollection AddTaskDispatch(this IServiceCollection services, IConfiguration configuration)
    {
        services.AddOptions<TaskDispatchOptions>()
            .Bind(configuration, binder => binder.ErrorOnUnknownConfiguration = true)
            .ValidateOnStart();
        services.AddSingleton<IValidateOptions<TaskDispatchOptions>, TaskDispatchOptionsValidator>();
        services.AddSingleton<IValidateOptions<TaskDispatchOptions>, TaskDispatchOptionsRules>();
        services.ConfigureHttpJsonOptions(json => json.SerializerOptions.TypeInfoResolverChain.Insert(0, EndpointJson.Default));
        services.TryAddSingleton(TimeProvider.System);

        services.AddSingleton<WriteFailpoint>();
        services.AddSingleton(provider => Options(provider).Store.CreateStore(provider.GetRequiredService<WriteFailpoint>()));
        services.AddSingleton(provider => new MemberRecord(Options(provider).RecordDirectory, Options(provider).Member));
        services.AddSingleton<ActiveQueue>();

        // A live leader responds within the long poll. The extra time allows for the network.
        services.AddHttpClient(TaskDispatchOptions.Election)
            .ConfigureHttpClient((provider, http) => http.Timeout = Options(provider).LongPoll + TimeSpan.FromSeconds(5))
            .RemoveAllLoggers()
            .RouteToLeader(TaskDispatchOptions.Election);

        services.AddHostedService<StoreInitializer>();
        services.AddHostedService<LeaderRecorder>();
        services.AddHostedService<LeaseRecorder>();
        services.AddHostedService<Worker>();
        services.AddHostedService<Producer>();
        return services;
    }

    private static TaskDispatchOptions Options(IServiceProvider provider) =>
        provider.GetRequiredService<IOptions<TaskDispatchOptions>>().Value;
}
