namespace Failover.Transport;

/// <summary>
/// The configuration that a process reports, so that messages can name differences. Fields that were not reported are empty.
/// </summary>
/// <param name="Application">The name of the application that runs the member.</param>
/// <param name="OwnAddress">The sender's address in its own voter set.</param>
/// <param name="PeerAddress">The receiver's address in the sender's voter set.</param>
internal readonly record struct PeerConfiguration(string Application, string OwnAddress, string PeerAddress)
{
    public static readonly PeerConfiguration None = new("", "", "");
}
