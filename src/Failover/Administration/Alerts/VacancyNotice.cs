using System.Security.Cryptography;
using System.Text;

namespace Failover.Administration;

/// <summary>An alert that has become due, with the vacancies that it covers. It is kept until all of them are over.</summary>
internal sealed class VacancyNotice
{
    /// <summary>Creates a notice for stages with the same subject and event, sorted by election.</summary>
    public VacancyNotice(string cluster, List<VacancyStage> stages, TimeSpan dueAt)
    {
        Stages = stages;
        Elections = [.. stages.Select(stage => stage.Election.Name)];
        DueAt = dueAt;
        Subject = stages[0].Vacancy.Subject;
        IsBatch = Subject != stages[0].Election.Name;
        Id = $"{cluster}/{(IsBatch ? BatchId(stages) : stages[0].Id)}";
    }

    public string Id { get; }

    public string Subject { get; }

    /// <summary>Whether the subject is a partition set or a group.</summary>
    public bool IsBatch { get; }

    /// <summary>The stages that the notice covers. Once it is reported, only those whose vacancy continues.</summary>
    public List<VacancyStage> Stages { get; }

    /// <summary>The names of all elections that the notice covers, for its resolution.</summary>
    public IReadOnlyList<string> Elections { get; }

    public TimeSpan DueAt { get; }

    /// <summary>Whether this member sent the alert, or another coordinator had time to.</summary>
    public bool IsReported { get; set; }

    /// <summary>Whether this member sent the alert.</summary>
    public bool IsSent { get; set; }

    public bool IsOver => Stages.TrueForAll(stage => stage.Vacancy.IsOver);

    /// <summary>
    /// Receivers drop an id that they know, so a batch that covers other vacancies needs another id. Vacancies that began together become
    /// due together on every member, so the first of them identifies all.
    /// </summary>
    private static string BatchId(List<VacancyStage> stages)
    {
        var first = stages[0];
        var id = $"{first.Id}-{first.Event}";
        var beganTogether = stages.TrueForAll(stage => stage.Election.Since == first.Election.Since);
        if (stages.Count == 1 || (first.Event == Alert.NobodyLeads && beganTogether))
        {
            return id;
        }

        var hash = SHA256.HashData(Encoding.UTF8.GetBytes(string.Join(' ', stages.Select(stage => stage.Id))));
        return $"{id}-{Convert.ToHexStringLower(hash, 0, 4)}";
    }
}
