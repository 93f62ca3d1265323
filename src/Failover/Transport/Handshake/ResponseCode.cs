namespace Failover.Transport;

/// <summary>The result of a handshake. The values are part of the wire format.</summary>
internal enum ResponseCode : byte
{
    Accepted = 0,

    /// <summary>The two processes have no protocol version in common.</summary>
    UnsupportedVersion = 1,

    /// <summary>The sender belongs to another cluster.</summary>
    WrongCluster = 2,

    /// <summary>The sender's name is not in the voter set.</summary>
    UnknownSender = 3,

    /// <summary>The sender expected a different member at this address.</summary>
    WrongTarget = 4,

    /// <summary>The sender uses a name that belongs to another process.</summary>
    DuplicateMember = 5,

    /// <summary>The port has reached its connection limit.</summary>
    TooManyConnections = 6,

    /// <summary>This kind of stream is not accepted yet, or is no longer accepted.</summary>
    NotServing = 7,

    /// <summary>The request could not be parsed.</summary>
    Malformed = 8,

    /// <summary>The sender has a different voter set.</summary>
    WrongMembers = 9,

    /// <summary>The sender's certificate does not prove its claimed identity.</summary>
    WrongCertificate = 10,

    /// <summary>The sender must use TLS.</summary>
    EncryptionRequired = 11,

    /// <summary>The sender belongs to another history of the cluster, or to an unrelated cluster with the same id.</summary>
    OtherHistory = 12,

    /// <summary>A recovery has replaced this member's history, so it serves no one.</summary>
    HistoryAbandoned = 13,
}
