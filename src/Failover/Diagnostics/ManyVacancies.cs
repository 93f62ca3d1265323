namespace Failover.Diagnostics;

/// <summary>Elections that lost their leaders together, as after a crash or a host shutdown. They are logged as one event.</summary>
internal sealed class ManyVacancies(IReadOnlyCollection<VacancyCause> causes)
{
    /// <summary>The maximum number of vacancies that are logged individually.</summary>
    public const int MaxIndividual = 20;

    private int _isTaken;

    /// <summary>The number of vacancies.</summary>
    public int Count => causes.Count;

    /// <summary>The distinct causes.</summary>
    public IReadOnlyList<VacancyCause> Causes { get; } = [.. causes.Distinct().Order()];

    /// <summary>Lists the causes, with their counts if there are several.</summary>
    public string Describe() => Causes.Count == 1
        ? $"{Causes[0]}"
        : string.Join(", ", causes.CountBy(cause => cause).OrderBy(cause => cause.Key).Select(cause => $"{cause.Value} {cause.Key}"));

    /// <summary>Returns true only to the first caller, which logs the event.</summary>
    public bool TryTake() => Interlocked.Exchange(ref _isTaken, 1) == 0;

    /// <summary>Returns the group of vacancies, or null if they are few enough to log individually.</summary>
    public static ManyVacancies? Of(IEnumerable<VacancyCause> causes) =>
        causes.ToArray() is { Length: > MaxIndividual } many ? new ManyVacancies(many) : null;
}
