using System.Globalization;
using TaskDispatch.Cluster;

namespace Failover.Chaos.Operators;

/// <summary>Follows the audit trail through varying members. Not thread-safe.</summary>
internal sealed class AuditFollower(DispatchCluster cluster)
{
    private const int Page = 1_000;

    private readonly SortedDictionary<long, AuditLine> _lines = [];
    private readonly List<string> _disagreements = [];

    public IReadOnlyList<AuditLine> Lines => [.. _lines.Values];

    /// <summary>Descriptions of the records that differ between members.</summary>
    public IReadOnlyList<string> Disagreements => _disagreements;

    /// <summary>The number of records compared between members.</summary>
    public int Compared { get; private set; }

    /// <summary>Reads a member's records after the last known one. Returns false if the member does not respond.</summary>
    public Task<bool> ReadNewAsync(string member) => ReadAsync(member, _lines.Count == 0 ? 0 : _lines.Keys.Last());

    /// <summary>Reads all records that a member retains, and compares them with the known ones.</summary>
    public Task<bool> CompareAsync(string member) => ReadAsync(member, 0);

    private async Task<bool> ReadAsync(string member, long after)
    {
        try
        {
            using var request = new HttpRequestMessage(
                HttpMethod.Get, string.Create(CultureInfo.InvariantCulture, $"failover/audit?after={after}&limit={Page}"));
            OperatorClient.Sign(request, "auditor");
            using var response = await cluster.Http(member).SendAsync(request);
            if (!response.IsSuccessStatusCode)
            {
                return false;
            }

            foreach (var line in (await response.Content.ReadFromJsonAsync<AuditLine[]>())!)
            {
                Take(member, line);
            }

            return true;
        }
        catch (Exception error) when (OperatorClient.IsNoResponse(error))
        {
            return false;
        }
    }

    private void Take(string member, AuditLine line)
    {
        if (_lines.TryAdd(line.Number, line))
        {
            return;
        }

        Compared++;
        if (_lines[line.Number].Hash != line.Hash)
        {
            _disagreements.Add($"Agreement: {member} has {line}, others have {_lines[line.Number]}.");
        }
    }
}
