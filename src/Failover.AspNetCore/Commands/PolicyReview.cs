using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using Failover.AspNetCore.Responses;
using Failover.Shared;
using Microsoft.AspNetCore.Http;

namespace Failover.AspNetCore.Commands;

/// <summary>Adds the changed settings and the warnings to the result of policy commands, whose recorded message omits them.</summary>
internal sealed class PolicyReview
{
    private readonly List<PolicyChange> _changes = [];

    /// <summary>Reads the policies that the commands will replace, so it must precede their execution.</summary>
    public PolicyReview(HttpContext context, IFailoverOperations operations, IEnumerable<OperatorCommand> commands)
    {
        if (!CommandHandler.IsForDisplay(context))
        {
            return;
        }

        foreach (var command in commands.OfType<OperatorCommand.SetPolicy>())
        {
            // A retry may find the new policy already in effect, and can then no longer tell what changed.
            if (operations.FindElection(command.Election) is { } election
                && election.PolicyRevision == (command.ExpectedRevision ?? election.PolicyRevision))
            {
                _changes.Add(new PolicyChange(election, command.Policy));
            }
        }
    }

    /// <summary>Writes a response, with <c>changes</c> and <c>warnings</c> for the policy commands that succeeded.</summary>
    public Task WriteAsync<T>(HttpContext context, T response, JsonTypeInfo<T> type, IReadOnlyList<OperatorResult> results)
    {
        if (_changes.Count == 0)
        {
            return ResponseWriter.JsonAsync(context, response, type);
        }

        var done = results.Where(result => result.Done).Select(result => result.Election).ToHashSet();
        PolicyChange[] changes = [.. _changes.Where(change => done.Contains(change.Election.Name))];
        var lines = PolicySetting.All
            .SelectMany(setting => changes.Where(change => change.Affects(setting)), Describe)
            .CountBy(line => line)
            .Select(line => results.Count == 1 ? line.Key : $"{line.Key} ({CountText.Of(line.Value, "election")})");
        var body = JsonSerializer.SerializeToNode(response, type)!.AsObject();
        body["changes"] = ToArray(lines);
        body["warnings"] = ToArray(PolicyChange.Warnings(changes));
        return ResponseWriter.JsonAsync(context, body, HttpJson.Of<JsonObject>());
    }

    private static string Describe(PolicySetting setting, PolicyChange change) => $"{setting.Label}: {change.Describe(setting)}";

    private static JsonArray ToArray(IEnumerable<string> lines) => new([.. lines.Select(line => (JsonNode?)line)]);
}
