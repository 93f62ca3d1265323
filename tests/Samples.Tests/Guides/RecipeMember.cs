using Failover;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Samples.Tests.Guides;

/// <summary>One running application of a <see cref="RecipeCluster"/>.</summary>
internal sealed record RecipeMember(string Name, WebApplication Application, LogRecorder Log)
{
    /// <summary>The election that the example adds.</summary>
    public ILeaderElection Election => GetElection(Get<IOptions<FailoverOptions>>().Value.Elections.Keys.Last());

    public ILeaderElection GetElection(string name) => Application.Services.GetRequiredKeyedService<ILeaderElection>(name);

    public T Get<T>()
        where T : notnull => Application.Services.GetRequiredService<T>();

    /// <summary>Returns the logged messages that start with the text.</summary>
    public string[] Logged(string start) =>
        [.. Log.Entries.Select(entry => entry.Text).Where(text => text.StartsWith(start, StringComparison.Ordinal))];
}
