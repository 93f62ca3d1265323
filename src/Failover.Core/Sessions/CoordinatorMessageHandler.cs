namespace Failover.Sessions;

/// <summary>Handles the messages that the coordinator sends to this member on the current channel.</summary>
internal sealed class CoordinatorMessageHandler(
    CoordinatorChannel channel,
    SessionLifecycle lifecycle,
    AppliedStateHandler appliedState,
    RenewalTracker lease,
    RenewalSender renewals,
    StalenessTracker staleness,
    CandidacyReports candidacy,
    ActingLeaderships leaderships,
    PendingRequests requests,
    SessionShutdown shutdown,
    Action<SessionOutput> output)
{
    /// <summary>Whether the last reported list of rejected registrations had entries. A new handshake clears that list.</summary>
    private bool _hasRejections;

    /// <summary>The same for the problems of key sources.</summary>
    private bool _hasKeySourceProblems;

    /// <summary>The same for stuck services.</summary>
    private bool _hasStuckServices;

    public void Handle(int channelId, SessionMessage message, TimeSpan now)
    {
        switch (message)
        {
            case SessionMessage.Welcome welcome when welcome.Id == lifecycle.Id && channel.IsHandshaking:
                OnWelcome(welcome, now);
                break;
            case SessionMessage.Outdated outdated when outdated.LastIncarnation >= lifecycle.Id.Incarnation:
                lifecycle.EndOutdated(outdated, now);
                break;
            case SessionMessage.Rejected rejection:
                output(new SessionOutput.Rejected(rejection.Reason));
                channel.Rejected(rejection.Reason, now);
                break;
            case SessionMessage.RegistrationRejected rejected:
                candidacy.Rejected(rejected.Name, rejected.Reason);
                break;
            case SessionMessage.Rejections rejections:
                _hasRejections = !rejections.Items.IsEmpty;
                output(new SessionOutput.RejectionsChanged(rejections.Items));
                break;
            case SessionMessage.KeySourceProblems problems:
                _hasKeySourceProblems = !problems.Items.IsEmpty;
                output(new SessionOutput.KeySourceProblemsChanged(problems.Items));
                break;
            case SessionMessage.StuckServices stuck:
                _hasStuckServices = !stuck.Items.IsEmpty;
                output(new SessionOutput.StuckServicesChanged(stuck.Items));
                break;
            case SessionMessage.Confirmed confirmed when channel.IsOpen:
                OnConfirmed(confirmed, now);
                break;
            case SessionMessage.Release release:
                leaderships.ReleaseRequested(lifecycle.State, release);
                break;
            case SessionMessage.Probe probe:
                output(new SessionOutput.Probe(probe.Member, probe.EndPoint));
                break;
            case SessionMessage.EvaluatePolicy evaluate:
                output(new SessionOutput.EvaluatePolicy(channelId, evaluate));
                break;
            case SessionMessage.SteppedDown steppedDown:
                output(new SessionOutput.CoordinatorSteppedDown(channel.Coordinator!, steppedDown.RaftTerm));
                break;
            case SessionMessage.Explained explained:
                requests.Explained(explained.Key);
                var explanation = explained.Explanation is { } sent
                    ? sent with { StarvedMembers = explained.StarvedMembers, StalledMembers = explained.StalledMembers }
                    : null;
                output(new SessionOutput.Explained(explained.Key, explanation));
                break;
            case SessionMessage.CommandResponse response when requests.Complete(response.Result):
                output(new SessionOutput.CommandCompleted(response.Result));
                break;
        }
    }

    private void OnWelcome(SessionMessage.Welcome welcome, TimeSpan now)
    {
        channel.Open(welcome);
        if (_hasRejections)
        {
            _hasRejections = false;
            output(new SessionOutput.RejectionsChanged([]));
        }

        if (_hasKeySourceProblems)
        {
            _hasKeySourceProblems = false;
            output(new SessionOutput.KeySourceProblemsChanged([]));
        }

        if (_hasStuckServices)
        {
            _hasStuckServices = false;
            output(new SessionOutput.StuckServicesChanged([]));
        }

        if (welcome.LacksAlertReceiver)
        {
            output(new SessionOutput.CoordinatorLacksAlertReceiver(channel.Coordinator!));
        }

        // The renewal goes first, because a coordinator may need longer than a lease to process thousands of registrations.
        renewals.Renew(now);
        candidacy.SendAll(lifecycle.Id);
        leaderships.SendReleased();
        requests.SendAll();
        shutdown.Resume();
    }

    private void OnConfirmed(SessionMessage.Confirmed confirmed, TimeSpan now)
    {
        if (!lease.Confirm(confirmed.Number))
        {
            return;
        }

        if (confirmed.Index > lifecycle.State.Index)
        {
            staleness.FoundBehind(lifecycle.Id, now);
        }

        output(new SessionOutput.ExtendLease(lifecycle.Id, lease.Until!.Value));
        foreach (var request in lease.TakeConfirmedRequests())
        {
            output(new SessionOutput.LeaseConfirmed(request));
        }

        candidacy.Verify();
        if (!renewals.IsConfirmed)
        {
            // Rule 8: a member is eligible only after it acknowledges a confirmation, so renew immediately to do that.
            renewals.IsConfirmed = true;
            appliedState.CompareWithState(now);
            renewals.Renew(now);
        }
    }
}
