using Failover.AspNetCore.Access;
using Failover.AspNetCore.Contracts;
using Failover.AspNetCore.Responses;
using Failover.AspNetCore.Routing;
using Microsoft.AspNetCore.Http;

namespace Failover.AspNetCore.Commands;

/// <summary>The elections that the body of a bulk command names.</summary>
/// <param name="Found">The visible elections, each with its preconditions if the body listed it.</param>
/// <param name="Unknown">The listed names that do not exist or are hidden.</param>
internal sealed record BulkSelection(
    IReadOnlyList<(ElectionStatus Election, ExpectedElection? Expected)> Found, IReadOnlyList<string> Unknown)
{
    /// <summary>Rejects a selector without criteria, which a script with an unset variable would send.</summary>
    public static void RejectEmpty(ElectionSelector? selector)
    {
        if (selector is { IsEmpty: true })
        {
            throw Reject("select", "'select' is empty: set 'name', 'member' or 'state'; the name * selects all elections");
        }
    }

    /// <summary>Validates the fields that only a bulk command has.</summary>
    public static void Check(BulkBody body, string[] preconditions)
    {
        RejectEmpty(body.Select);
        if ((body.Select is null) == (body.Expected is null))
        {
            throw Reject("select", "specify the elections in either 'select' or 'expected'");
        }

        if (body is BulkPolicyBody { Policy: null, FollowsSettings: false })
        {
            throw Reject("policy", "'policy' is missing; to reset the elections to their settings, set 'followsSettings'");
        }

        CheckCount("expected", body.Expected?.Count ?? 0);
        HashSet<string> seen = [];
        foreach (var (index, expected) in (body.Expected ?? []).Index())
        {
            var path = $"expected[{index}]";
            NameRule.CheckAny($"{path}.election", expected.Election);
            if (!seen.Add(expected.Election))
            {
                throw Reject($"{path}.election", $"'{expected.Election}' is listed twice in 'expected'");
            }

            CheckPrecondition(BulkForms.Request, expected.Request, isRequired: true);
            CheckPrecondition(BulkForms.Revision, expected.Revision, isRequired: true);
            CheckPrecondition(BulkForms.Term, expected.Term, isRequired: false);
            CheckPrecondition(BulkForms.PolicyRevision, expected.PolicyRevision, isRequired: false);

            void CheckPrecondition(string name, long? value, bool isRequired)
            {
                var isChecked = preconditions.Contains(name);
                if (isChecked && isRequired && value is null)
                {
                    throw Reject($"{path}.{name}", $"'{path}.{name}' is missing");
                }

                if (!isChecked && value is not null)
                {
                    throw Reject($"{path}.{name}", $"'{path}.{name}' is not checked by this command");
                }
            }
        }
    }

    /// <summary>Finds the elections of a valid body that the caller may see.</summary>
    /// <exception cref="ElectionSelectorException">The selector is invalid, or names something unknown.</exception>
    public static async Task<BulkSelection> FindAsync(
        ManagementApi api, Caller caller, BulkBody body, bool acceptsPartitionSet, CancellationToken cancellationToken)
    {
        var view = api.ViewFor(caller);
        if (body.Select is { } selector)
        {
            var selected = await view.SelectAsync(selector, cancellationToken);
            return new([.. selected.Select(election => (election, (ExpectedElection?)null))], []);
        }

        // Each name is looked up alone: a large command arrives in many batches, and each would otherwise read every election.
        List<(ElectionStatus Election, ExpectedElection? Expected)> found = [];
        List<string> unknown = [];
        ILookup<string?, ElectionStatus>? sets = null;
        foreach (var expected in body.Expected!)
        {
            if (api.Operations.FindElection(expected.Election) is { } election && await caller.Elections.SeesAsync(election.Name))
            {
                found.Add((election, expected));
                continue;
            }

            if (acceptsPartitionSet)
            {
                sets ??= (await view.StatusAsync()).Elections.ToLookup(one => one.Partition?.Set);
            }

            if (sets?.Contains(expected.Election) == true)
            {
                found.AddRange(sets[expected.Election].Select(partition => (partition, (ExpectedElection?)expected)));
            }
            else
            {
                unknown.Add(expected.Election);
            }
        }

        return new([.. found.DistinctBy(pair => pair.Election.Name)], unknown);
    }

    public static void CheckCount(string field, int count)
    {
        if (count > BulkResult.MaxElections)
        {
            throw Reject(field, $"'{field}' covers {count} elections, but the limit is {BulkResult.MaxElections}; send several commands");
        }
    }

    private static ProblemException Reject(string field, string message) => new(StatusCodes.Status400BadRequest, message, field);
}
