namespace Failover;

/// <summary>The exception that is thrown when an operation requires a leadership that is not held.</summary>
public sealed class LeadershipLostException : InvalidOperationException
{
    /// <summary>Creates the exception for a leadership.</summary>
    /// <param name="election">The name of the election.</param>
    /// <param name="term">The term of the leadership that ended.</param>
    public LeadershipLostException(string election, long term)
        : base($"The leadership of election '{election}' in term {term} has ended. Stop the work; another member may be the leader.")
    {
        Election = election;
        Term = term;
    }

    /// <summary>The name of the election.</summary>
    public string Election { get; }

    /// <summary>The term of the leadership that ended.</summary>
    public long Term { get; }
}
