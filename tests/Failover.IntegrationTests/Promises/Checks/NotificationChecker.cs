namespace Failover.IntegrationTests.Promises.Checks;

/// <summary>Checks that the operator is notified of every lasting vacancy, and that resolutions match the notifications.</summary>
internal static class NotificationChecker
{
    /// <summary>The manual promises 4 s at the test's settings. The rest separates "never" from "on a busy machine".</summary>
    public static readonly TimeSpan Deadline = TimeSpan.FromSeconds(15);

    /// <summary>After this time, a new coordinator assumes that its predecessor has reported a vacancy.</summary>
    private static readonly TimeSpan AssumedAfter = TimeSpan.FromMinutes(1);

    public static IEnumerable<string> FindUnreported(IEnumerable<Vacancy> vacancies, IReadOnlyList<Notification> notifications) =>
        from vacancy in vacancies
        where vacancy.Observed >= Deadline && !IsCovered(vacancy, notifications)
        let subject = vacancy.Request == 0 ? "the vacancy" : $"request {vacancy.Request}"
        select $"{subject} of {vacancy.Election ?? "the whole cluster"} has lasted {vacancy.Observed.TotalSeconds:F0} s unreported";

    public static bool IsCovered(Vacancy vacancy, IReadOnlyList<Notification> notifications)
    {
        if (vacancy.Election is not { } election)
        {
            // A member that lost the majority earlier than the others has already reported it.
            var earlier = notifications.Where(one => one.At < vacancy.Began).ToArray();
            return notifications.Any(one => one.Event == "no-majority" && one.At >= vacancy.Began)
                || earlier.Count(one => one.Event == "no-majority") > earlier.Count(one => one.Event == "majority-again");
        }

        return notifications.Any(one => one.At >= vacancy.Began
            && one.Covers(election)
            && (one.Event is "request-opened" or "request-escalated" || (one.Event == "nobody-leads" && vacancy.Request == 0)));
    }

    public static IEnumerable<string> FindStrayResolutions(
        IReadOnlyList<Vacancy> vacancies, IReadOnlyList<Notification> notifications, bool hasCoordinatorChanged)
    {
        HashSet<string> sent = [];
        foreach (var notification in notifications)
        {
            // The resolution of a set's first incident always ends the second as well.
            var ends = notification.Ends.Where((id, index) => index == 0 || !Notification.IsAboutMostOfSet(id));
            if (ends.FirstOrDefault(id => !sent.Contains(id)) is { } unknown
                && !(hasCoordinatorChanged && MayBeInherited(notification, vacancies)))
            {
                yield return $"{notification.Event} ends {unknown}, which was never sent";
            }

            sent.Add(notification.Id);
        }
    }

    /// <summary>Whether a new coordinator may send this resolution for a notification that was its predecessor's to send.</summary>
    private static bool MayBeInherited(Notification resolution, IReadOnlyList<Vacancy> vacancies) => resolution.Event switch
    {
        "majority-again" => false,
        "leads-again" => vacancies.Any(vacancy => vacancy.Election is { } election
            && vacancy.LastSeen - vacancy.Began >= AssumedAfter
            && resolution.Elections.Any(name => Workload.Of(name) == Workload.Of(election))),
        _ => true,
    };
}
