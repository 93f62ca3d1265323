namespace Failover.AspNetCore.Access;

/// <summary>The authorization that an endpoint requires.</summary>
internal enum AccessLevel
{
    /// <summary>None: the endpoint allows anonymous access.</summary>
    Open,

    /// <summary>The view policy.</summary>
    View,

    /// <summary>The operate policy.</summary>
    Operate,
}
