using Failover.Serialization;

namespace Failover.Core.Tests.Serialization;

/// <summary>A message that would crash one coordinator after another is rejected on arrival.</summary>
public sealed class MessageRulesTests
{
    private static readonly OperatorNote By = StateBuilder.By("key");

    [Theory]
    [InlineData(60_000, true)]
    [InlineData(-1, false)]
    [InlineData(long.MaxValue, false)]
    public void Durations_must_be_within_the_range_of_timers(long milliseconds, bool isSound)
    {
        var policy = new PromotionPolicy { Name = PromotionPolicy.OperatorApprovedName, RequestTimeoutMs = milliseconds };
        SessionMessage[] messages =
        [
            new SessionMessage.CommandRequest(new OperatorCommand.PauseElection("e", milliseconds, By)),
            new SessionMessage.CommandRequest(new OperatorCommand.SetPolicy("e", policy, By)),
            new SessionMessage.Registrations([new Registration("e", 0, PromotionPolicy.Automatic with { WindowMs = milliseconds })]),
        ];

        foreach (var message in messages.Select(CoreCodec.Encode))
        {
            Assert.Equal(isSound, Record.Exception(() => CoreCodec.DecodeMessage(message)) is not InvalidDataException);
        }
    }

    [Fact]
    public void A_message_that_cannot_be_serialized_again_is_rejected()
    {
        var seen = CoreCodec.Encode(new SessionMessage.ProbeResult("b", Reachability.Silent, 12.5));
        var text = System.Text.Encoding.UTF8.GetString(seen).Replace("12.5", "1e999", StringComparison.Ordinal);

        Assert.Throws<InvalidDataException>(() => CoreCodec.DecodeMessage(System.Text.Encoding.UTF8.GetBytes(text)));
    }
}
