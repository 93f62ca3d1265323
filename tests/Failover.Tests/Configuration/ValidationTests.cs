namespace Failover.Tests.Configuration;

/// <summary>Every validation rule of the options, with the message that a user reads.</summary>
public sealed class ValidationTests
{
    private const string NameRule = "must be 1 to 100 letters (a-z, A-Z), digits, '-', '_' or '.'.";
    private const string LinkLocalRule =
        "is a link-local address: its interface name differs on each machine, so members cannot exchange it. " +
        "Use a unique local address (fd…), a global address, or a host name.";

    private const string AddressRule = "must be host:port, for example '10.0.0.1:7000' or 'node1.example.org:7000'.";

    [Theory]
    [InlineData("ClusterId", "a b", $"a cluster's id {NameRule}")]
    [InlineData("ClusterId", "..", $"a cluster's id {NameRule}")]
    [InlineData("Member", "n/1", $"a member's name {NameRule}")]
    [InlineData("LeaseDuration", "00:10:00", "must be from 200 ms to 00:05:00.")]
    [InlineData("ClockRateTolerance", "0.6", "must be from 0 to 0.5.")]
    [InlineData("ClockRateTolerance", "-0.1", "must be from 0 to 0.5.")]
    [InlineData("ConfirmTimeout", "00:00:00", "must be from 1 ms to 00:05:00.")]
    [InlineData("ShutdownHandOverTimeout", "-00:00:01", "must be from 0 ms to 01:00:00.")]
    [InlineData("UnhealthyGracePeriod", "02:00:00", "must be from 0 ms to 01:00:00.")]
    [InlineData("MaxThreadPoolDelay", "02:00:00", "must be from 0 ms to 01:00:00.")]
    [InlineData("HealthCheckInterval", "00:00:00.001", "must be from 10 ms to 01:00:00.")]
    [InlineData("Quarantine:AfterResignation", "2.00:00:00", "must be from 0 ms to 1.00:00:00.")]
    [InlineData("Quarantine:AfterServiceFailure", "-00:00:01", "must be from 0 ms to 1.00:00:00.")]
    [InlineData("DataDirectory", " ", "must be a path. Remove the setting to use the default.")]
    [InlineData("ListenAddress", "127.0.0.1", AddressRule)]
    [InlineData("Labels:my zone", "a", $"a label's name {NameRule}")]
    [InlineData("Elections:my orders:Priority", "1", $"an election's name {NameRule}")]
    [InlineData("Elections:orders:Priority", "1001", "must be from -1000 to 1000.")]
    [InlineData("Elections:orders:StopTimeout", "02:00:00", "must be from 0 ms to 01:00:00.")]
    [InlineData("Elections:orders:ProgressTimeout", "00:00:00", "must be from 1 s to 01:00:00.")]
    [InlineData("Elections:orders:ProgressTimeout", "02:00:00", "must be from 1 s to 01:00:00.")]
    [InlineData("Elections:orders:MaxRestartDelay", "02:00:00", "must be from 1 ms to 01:00:00.")]
    [InlineData("OperationTimeout", "00:06:00", "must be from 100 ms to 00:05:00.")]
    [InlineData("PolicyTimeout", "00:00:00", "must be from 1 ms to 00:05:00.")]
    [InlineData("Elections:orders:Promotion:Policy", "manual", "is not a policy; the available policies are automatic, operator-approved, automatic-within-limits. Register a custom one with AddPromotionPolicy.")]
    [InlineData("Elections:orders:Promotion:Approvals", "6", "must be from 1 to 5.")]
    [InlineData("Elections:orders:Promotion:RequestTimeout", "00:00:00.500", "must be from 1 s to 7.00:00:00.")]
    [InlineData("Elections:orders:Promotion:OnRequestTimeout", "Panic", "must be one of Escalate, Withdraw, Promote.")]
    [InlineData("Elections:orders:Promotion:MostPromotions", "31", "must be from 1 to 30.")]
    [InlineData("Elections:orders:Promotion:Window", "00:00:00", "must be from 1 s to 7.00:00:00.")]
    [InlineData("Elections:orders:Promotion:WithinLabel", "my zone", $"a label's name {NameRule}")]
    [InlineData("Elections:orders:RestartDelay", "00:00:31", "must be at most MaxRestartDelay (30 s).")]
    public void An_invalid_value_is_rejected(string key, string value, string rule)
    {
        var settings = new Dictionary<string, string?> { ["Elections:orders:Promotion:Policy"] = "operator-approved", [key] = value };

        var message = Assert.Single(OptionsTester.Errors([.. settings.Select(setting => (setting.Key, setting.Value))]));

        // Names are shown as they are; durations are shown with a unit.
        Assert.StartsWith($"Failover:{(key.Contains("my ", StringComparison.Ordinal) && !key.EndsWith("Label", StringComparison.Ordinal) ? key.Replace(":Priority", string.Empty, StringComparison.Ordinal) : key)} = ", message, StringComparison.Ordinal);
        Assert.EndsWith($": {rule}", message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("10.0.0.1", AddressRule)]
    [InlineData(":7000", AddressRule)]
    [InlineData("", AddressRule)]
    [InlineData("10.0.0.1:0", "the port '0' must be a number from 1 to 65535.")]
    [InlineData("10.0.0.1:99999", "the port '99999' must be a number from 1 to 65535.")]
    [InlineData("10.0.0.1:http", "the port 'http' must be a number from 1 to 65535.")]
    [InlineData("::1:7000", "an IPv6 address needs brackets: '[::1]:7000'.")]
    [InlineData("0.0.0.0:7000", "'0.0.0.0' is a wildcard. Use the address that the other members connect to.")]
    [InlineData("*:7000", "'*' is a wildcard. Use the address that the other members connect to.")]
    [InlineData("[::]:7000", "'[::]' is a wildcard. Use the address that the other members connect to.")]
    [InlineData("[::ffff:0.0.0.0]:7000", "'[::ffff:0.0.0.0]' is a wildcard. Use the address that the other members connect to.")]
    [InlineData("224.0.0.1:7000", "'224.0.0.1' is a multicast or broadcast address. Use a single machine's address.")]
    [InlineData("255.255.255.255:7000", "'255.255.255.255' is a multicast or broadcast address. Use a single machine's address.")]
    [InlineData("[ff02::1%1]:7000", "'[ff02::1%1]' is a multicast or broadcast address. Use a single machine's address.")]
    [InlineData("[fe80::2]:7000", "'[fe80::2]' " + LinkLocalRule)]
    [InlineData("[fe80::2%1]:7000", "'[fe80::2%1]' " + LinkLocalRule)]
    [InlineData("[fe80::2%eth0]:7000", "'[fe80::2%eth0]' " + LinkLocalRule)]
    [InlineData("a b:7000", "'a b' is neither a host name nor an IP address.")]
    [InlineData("http://a:7000", "is a URL, but members do not use HTTP between them. Specify the host and the cluster port, for example 'a:7101'.")]
    public void An_invalid_address_is_rejected(string address, string rule) => Assert.Equal(
        [$"Failover:Members:n2 = '{address}': {rule}"],
        OptionsTester.Errors(("Member", "n1"), ("Members:n1", "127.0.0.1:7001"), ("Members:n2", address)));

    [Fact]
    public void An_unreachable_witness_is_rejected() => Assert.Equal(
        ["Failover:Witness = True: a witness never leads, and no member could join this one because its port is random. List all voters in Failover:Members, or remove this setting."],
        OptionsTester.Errors(("Witness", "true")));

    [Fact]
    public void Within_limits_without_a_limit_is_rejected() => Assert.Equal(
        ["Failover:Elections:orders:Promotion:MostPromotions = (not set): the policy automatic-within-limits needs a limit: MostPromotions, WithinLabel, or both."],
        OptionsTester.Errors(("Elections:orders:Promotion:Policy", "automatic-within-limits")));

    [Fact]
    public void Two_members_with_one_address_are_rejected() => Assert.Equal(
        ["Failover:Members:n2 = 'localhost:7001': the same address as Failover:Members:n1; addresses must be unique."],
        OptionsTester.Errors(("Member", "n1"), ("Members:n1", "127.0.0.1:7001"), ("Members:n2", "localhost:7001")));

    [Fact]
    public void Two_members_with_one_name_are_rejected() => Assert.Equal(
        ["Failover:Members:1 = 'N1': the same name as in Failover:Members:0; names are case-insensitive and must be unique."],
        OptionsTester.Errors(("Member", "n1"), ("Members:0", "n1=127.0.0.1:7001"), ("Members:1", "N1=127.0.0.1:7002")));

    [Fact]
    public void A_member_list_without_this_member_is_rejected() => Assert.Equal(
        ["Failover:Member = 'n9': is not in Failover:Members: n1, n2. Correct the name. For a non-voting member, set Join instead of Members. For an additional voter, set its ListenAddress and DataDirectory, and then run 'failover members add'."],
        OptionsTester.Errors(("Member", "n9"), ("Members:n1", "127.0.0.1:7001"), ("Members:n2", "127.0.0.1:7002")));

    [Fact]
    public void A_member_list_without_a_member_name_is_rejected() => Assert.Equal(
        ["Failover:Member = (not set): must be the name of this member, one of n1, n2."],
        OptionsTester.Errors(("Members:n1", "127.0.0.1:7001"), ("Members:n2", "127.0.0.1:7002")));

    [Fact]
    public void Too_many_members_are_rejected() => Assert.Equal(
        ["Failover:Members = 16: a cluster has at most 15 members; 3 or 5 are usual."],
        OptionsTester.Errors(
            [("Member", "n1"), .. Enumerable.Range(1, 16).Select(i => ($"Members:n{i}", (string?)$"127.0.0.1:{7000 + i}"))]));

    [Fact]
    public void Addresses_that_others_can_reach_need_trust() => Assert.Equal(
        [
            "Failover:TrustNetwork = False: other machines can reach Failover:Members:n1 ('10.0.0.1:7000'), Failover:Members:n2 ('db:7000'), " +
            "and members without certificates neither encrypt nor authenticate. " +
            "Configure certificates from one CA on all members (Failover:Tls; " +
            "'failover certs n1=10.0.0.1 n2=db n3=127.0.0.1 --cluster-id failover' creates this member's), " +
            "use loopback addresses, or set this to true if only members can reach these ports.",
        ],
        OptionsTester.Errors(
            ("Member", "n1"), ("Members:n1", "10.0.0.1:7000"), ("Members:n2", "db:7000"), ("Members:n3", "127.0.0.1:7000"),
            ("DataDirectory", "data")));

    [Fact]
    public void Election_timeouts_in_the_wrong_order_are_rejected() => Assert.Equal(
        [
            "Failover:ElectionTimeoutLower = 300 ms: must be less than Failover:ElectionTimeoutUpper (300 ms); " +
            "voters that time out together split the vote.",
        ],
        OptionsTester.Errors(("ElectionTimeoutLower", "00:00:00.300")));

    [Theory]
    [InlineData("RequestTimeout")]
    [InlineData("ConnectTimeout")]
    public void A_request_timeout_too_close_to_the_election_timeout_is_rejected(string key) => Assert.Equal(
        [
            $"Failover:{key} = 100 ms: must be at most a third of Failover:ElectionTimeoutLower (150 ms / 3 = 50 ms), " +
            "so that a round of voting ends before the next one starts. Lower it to 50 ms, or raise ElectionTimeoutLower to 300 ms.",
        ],
        OptionsTester.Errors((key, "00:00:00.100")));

    [Fact]
    public void A_renewal_interval_too_long_for_the_lease_is_rejected() => Assert.Equal(
        [
            "Failover:RenewalInterval = 800 ms: must be at most a quarter of Failover:LeaseDuration (3 s / 4 = 750 ms), " +
            "so that the lease survives a few lost renewals. Lower it to 750 ms, or raise LeaseDuration to 3.2 s.",
        ],
        OptionsTester.Errors(("LeaseDuration", "00:00:03"), ("RenewalInterval", "00:00:00.800")));

    [Fact]
    public void A_lease_shorter_than_a_coordinator_failover_is_rejected() => Assert.Equal(
        [
            "Failover:LeaseDuration = 2 s: must be at least 4 x ElectionTimeoutUpper + 2 x RenewalInterval + LeaseSafetyMargin " +
            "(4 x 400 ms + 2 x 250 ms + 200 ms = 2.3 s), or leaders are lost whenever the coordinator fails. " +
            "Raise it to 2.3 s, or lower ElectionTimeoutUpper.",
        ],
        OptionsTester.Errors(("ElectionTimeoutUpper", "00:00:00.400")));

    [Fact]
    public void A_safety_margin_too_large_for_the_lease_is_rejected() => Assert.Equal(
        [
            "Failover:LeaseSafetyMargin = 5 s: must be less than half of Failover:LeaseDuration (10 s / 2 = 5 s).",
        ],
        OptionsTester.Errors(("LeaseDuration", "00:00:10"), ("LeaseSafetyMargin", "00:00:05")));

    [Fact]
    public void Extreme_durations_are_reported_and_not_used_in_calculations() => Assert.Equal(
        [
            "Failover:RenewalInterval = 10675199.02:48:05.4775807: must be from 10 ms to 00:05:00.",
            "Failover:ElectionTimeoutUpper = 10675199.02:48:05.4775807: must be from 30 ms to 00:01:00.",
        ],
        OptionsTester.Errors(options => options.RenewalInterval = options.ElectionTimeoutUpper = TimeSpan.MaxValue));

    [Fact]
    public void Settings_from_code_are_validated() => Assert.Equal(
        [
            "Failover:CrashDetection = 9: must be one of ConnectionRefused, LeaseExpiryOnly, ConnectionRefusedByProxy.",
            "Failover:AdvertisedAddress = '" + new string('x', 501) + "': must be at most 500 characters long.",
            "Failover:Labels = 33: a member has at most 32 labels.",
            "Failover:Labels:l0 = '" + new string('y', 201) + "': must be a string of at most 200 characters.",
            "Failover:Elections:a:ServiceFailureAction = 7: must be one of ResignAndQuarantine, Restart, StopHost.",
            "Failover:Elections:a:StuckServiceAction = 7: must be one of Report, TerminateProcess, StopHost.",
        ],
        OptionsTester.Errors(options =>
        {
            options.CrashDetection = (CrashDetection)9;
            options.AdvertisedAddress = new string('x', 501);
            for (var i = 0; i < 33; i++)
            {
                options.Labels[$"l{i}"] = new string('y', i == 0 ? 201 : 1);
            }

            var election = new ElectionOptions { ServiceFailureAction = (ServiceFailureAction)7, StuckServiceAction = (StuckServiceAction)7 };
            options.Elections["a"] = election;
        }).OrderBy(Rank));

    [Fact]
    public void All_errors_are_reported_at_once() => Assert.Equal(
        [
            "Failover:LeaseDuraton: is not a setting; did you mean LeaseDuration?",
            "Failover:Witness = 'maybe': must be true or false.",
            "Failover:ClusterId = 'my cluster': a cluster's id must be 1 to 100 letters (a-z, A-Z), digits, '-', '_' or '.'.",
            "Failover:Members:n2 = '127.0.0.1': must be host:port, for example '10.0.0.1:7000' or 'node1.example.org:7000'.",
            "Failover:Member = 'n9': is not in Failover:Members: n1, n2. Correct the name. For a non-voting member, set Join instead of Members. For an additional voter, set its ListenAddress and DataDirectory, and then run 'failover members add'.",
            "Failover:RequestTimeout = 60 ms: must be at most a third of Failover:ElectionTimeoutLower (150 ms / 3 = 50 ms), " +
            "so that a round of voting ends before the next one starts. Lower it to 50 ms, or raise ElectionTimeoutLower to 180 ms.",
        ],
        OptionsTester.Errors(
            ("LeaseDuraton", "00:00:03"),
            ("Witness", "maybe"),
            ("ClusterId", "my cluster"),
            ("Members:n1", "127.0.0.1:7001"),
            ("Members:n2", "127.0.0.1"),
            ("Member", "n9"),
            ("RequestTimeout", "00:00:00.060")));

    private static int Rank(string message) =>
        message.Contains("CrashDetection", StringComparison.Ordinal) ? 0 : message.Contains("AdvertisedAddress", StringComparison.Ordinal) ? 1 : 2;
}
