using Failover;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;

namespace Samples.Tests.Guides;

/// <summary>One running application of a <see cref="RecipeCluster"/>.</summary>
internal sealed record RecipeMember(string Name, WebApplication Application, LogRecorder Log)
{
    public ILeaderElection Election => Get<ILeaderElection>();

    public T Get<T>()
        where T : notnull => Application.Services.GetRequiredService<T>();

    /// <summary>Returns the logged messages that start with the text.</summary>
    public string[] Logged(string start) =>
        [.. Log.Entries.Select(entry => entry.Text).Where(text => text.StartsWith(start, StringComparison.Ordinal))];
}
