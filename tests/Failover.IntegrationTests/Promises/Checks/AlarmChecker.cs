namespace Failover.IntegrationTests.Promises.Checks;

/// <summary>Checks that every notification reports a real problem, and that it is resolved once that has ended and no earlier.</summary>
internal static class AlarmChecker
{
    /// <summary>How long after the end of a problem its notification may still arrive from a busy or newly elected sender.</summary>
    private static readonly TimeSpan MaxLateness = TimeSpan.FromSeconds(30);

    /// <summary>Senders measure with the monotonic clock, and this checker with the wall clock.</summary>
    private static readonly TimeSpan ClockTolerance = TimeSpan.FromMilliseconds(50);

    public static IEnumerable<string> FindFalseAlarms(
        IReadOnlyList<Notification> notifications, IEnumerable<Problem> problems, TimeSpan nobodyLeadsFor)
    {
        var known = problems.ToLookup(problem => (problem.Event, problem.Subject));
        foreach (var alarm in notifications.Where(notification => notification.Ends.Count == 0))
        {
            var delay = IsDelayed(alarm.Event) ? nobodyLeadsFor - ClockTolerance : TimeSpan.Zero;
            foreach (var subject in alarm.Subjects)
            {
                if (!known[(alarm.ProblemEvent, subject)].Any(problem => problem.Began <= alarm.At - delay && IsRecent(problem, alarm)))
                {
                    yield return $"{alarm.Event} {alarm.Id} names {subject}, which had not had that problem for {delay.TotalSeconds:F0} s";
                }
            }
        }
    }

    /// <summary>Finds a <c>leads-again</c> that arrived while a vacancy of the notification that it ends still lasted.</summary>
    public static IEnumerable<string> FindEarlyResolutions(IReadOnlyList<Notification> notifications, IEnumerable<Problem> problems)
    {
        var known = problems.ToLookup(problem => (problem.Event, problem.Subject));
        var alarms = notifications.DistinctBy(alarm => alarm.Id).ToDictionary(alarm => alarm.Id);
        return from resolution in notifications
               where resolution.Event == "leads-again"
               from alarm in resolution.Ends.Select(alarms.GetValueOrDefault).OfType<Notification>()
               from election in alarm.Elections
               where !known[(alarm.Event, election)].Any(problem => problem.Ended <= resolution.At && IsRecent(problem, alarm))
               select $"{alarm.Id} was resolved while {election} still had no leader";
    }

    /// <summary>Call it after all problems have ended. The manual exempts a notification whose sender has stopped.</summary>
    public static IEnumerable<string> FindUnresolved(IReadOnlyList<Notification> notifications, Func<Notification, bool> isResolutionDue)
    {
        Dictionary<string, Notification> open = [];
        foreach (var notification in notifications)
        {
            if (notification.Ends.Count == 0 && isResolutionDue(notification))
            {
                open[notification.Id] = notification;
            }

            foreach (var id in notification.Ends)
            {
                open.Remove(id);
            }
        }

        return open.Values.Select(alarm => $"{alarm.Event} {alarm.Id} from {alarm.Member} is still open");
    }

    /// <summary>Outages are only polled, so the delays of <c>no-majority</c> and <c>voter-down</c> are not checked.</summary>
    private static bool IsDelayed(string alarmEvent) =>
        alarmEvent is "nobody-leads" or "registration-rejected" or "key-source-failing" or "key-list-empty";

    private static bool IsRecent(Problem problem, Notification alarm) => problem.Ended is not { } ended || alarm.At - ended <= MaxLateness;
}
