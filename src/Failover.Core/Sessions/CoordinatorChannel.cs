namespace Failover.Sessions;

/// <summary>The channel to the member that coordinates: dials it, dials again, and gives up what is silent.</summary>
internal sealed class CoordinatorChannel(MemberSettings settings, Action<SessionOutput> output)
{
    private Phase _phase = Phase.Idle;
    private int _number;
    private TimeSpan _heardAt;
    private TimeSpan? _retryAt;
    private bool _isClosed;

    private enum Phase
    {
        Idle,
        Dialling,
        Greeting,
        Open,
    }

    /// <summary>The member that coordinates; null while none is known to.</summary>
    public string? Coordinator { get; private set; }

    /// <summary>Since when the channel to the last coordinator is lost; null while one is open, and before the first.</summary>
    public TimeSpan? LostSince { get; private set; }

    /// <summary>Whether the coordinator has welcomed this session.</summary>
    public bool IsOpen => _phase == Phase.Open;

    /// <summary>Whether there is a channel, on which the coordinator has yet to welcome this session.</summary>
    public bool IsGreeting => _phase == Phase.Greeting;

    /// <summary>When to dial again, if nothing happens before; null for never.</summary>
    public TimeSpan? RetryAt => _retryAt;

    /// <summary>When the channel is given up, if nothing is heard before; null while there is none.</summary>
    public TimeSpan? SilentAt => IsGreeting || IsOpen ? _heardAt + settings.SilenceLimit : null;

    /// <summary>
    /// When the oldest unprocessed input arrived; null if there is none. It may be a message of the coordinator, so the channel does not
    /// count as silent beyond that time.
    /// </summary>
    public TimeSpan? UnreadSince { get; set; }

    /// <summary>Whether that channel is the one to the coordinator.</summary>
    public bool IsOn(int number) => (IsGreeting || IsOpen) && number == _number;

    /// <summary>Another member coordinates, or nobody is known to.</summary>
    public void Follow(string? coordinator, TimeSpan now)
    {
        NoteLoss(now);
        Drop("the coordinator changed");
        Coordinator = coordinator;
        Dial();
    }

    /// <summary>A dial of that member succeeded; false if this channel is no longer wanted.</summary>
    public bool Dialled(string member, int number)
    {
        if (_phase != Phase.Dialling || member != Coordinator)
        {
            output(new SessionOutput.CloseChannel(number, "no longer needed"));
            return false;
        }

        _number = number;
        return true;
    }

    public void DialFailed(string member, TimeSpan now)
    {
        if (_phase == Phase.Dialling && member == Coordinator)
        {
            Retry(now);
        }
    }

    /// <summary>The channel closed, from either side.</summary>
    public void Lost(int number, TimeSpan now)
    {
        if (IsOn(number))
        {
            NoteLoss(now);
            Retry(now);
        }
    }

    /// <summary>Something came on the channel.</summary>
    public void Heard(TimeSpan now) => _heardAt = now;

    /// <summary>This session is to be greeted, on a new channel or after another session.</summary>
    public void BeginGreeting(TimeSpan now) => (_phase, _heardAt) = (Phase.Greeting, now);

    public void Open() => (_phase, LostSince) = (Phase.Open, null);

    public void Refused(string reason, TimeSpan now)
    {
        Drop(reason);
        Retry(now);
    }

    /// <summary>Gives up a silent channel, and dials when that is due.</summary>
    public void Tick(TimeSpan now)
    {
        if (now >= SilentAt && !(UnreadSince < SilentAt))
        {
            NoteLoss(now);
            Drop($"nothing heard for {settings.SilenceLimit.TotalMilliseconds:F0} ms");
            Dial();
        }

        if (now >= _retryAt)
        {
            Dial();
        }
    }

    public void Send(SessionMessage message) => output(new SessionOutput.Send(_number, message));

    /// <summary>Sends what is said again after the next welcome, if there is no channel now.</summary>
    public void SendIfOpen(SessionMessage message)
    {
        if (IsOpen)
        {
            Send(message);
        }
    }

    /// <summary>Closes the channel for good.</summary>
    public void Close(string reason)
    {
        _isClosed = true;
        Drop(reason);
    }

    private void Dial()
    {
        _retryAt = null;
        _phase = Phase.Idle;
        if (Coordinator is not null && !_isClosed)
        {
            _phase = Phase.Dialling;
            output(new SessionOutput.Dial(Coordinator));
        }
    }

    private void Drop(string reason)
    {
        if (IsGreeting || IsOpen)
        {
            output(new SessionOutput.CloseChannel(_number, reason));
        }

        _phase = Phase.Idle;
        _retryAt = null;
    }

    private void Retry(TimeSpan now)
    {
        _phase = Phase.Idle;
        _retryAt = now + settings.RetryDelay;
    }

    private void NoteLoss(TimeSpan now)
    {
        if (IsOpen)
        {
            LostSince = now;
        }
    }
}
