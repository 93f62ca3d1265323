using System.Text.Json;
using Comparison.Columns;

namespace Samples.Tests.Comparison;

/// <summary>The members that the page offers after a class has rejected all candidates.</summary>
public sealed class ManualPromotionTests
{
    private const string Rejected = """{ "session": { "member": "n3", "incarnation": 1 } }, { "session": { "member": "n2", "incarnation": 4 } }""";

    [Fact]
    public void Rejected_candidates_can_be_promoted_manually() =>
        Assert.Equal(["n2", "n3"], ManualPromotion.FindCandidates(Status("promote dispatcher n2 --reason TEXT", Rejected)));

    [Fact]
    public void A_member_that_has_just_returned_is_excluded() =>
        Assert.Equal(["n2"],
            ManualPromotion.FindCandidates(
                Status("promote dispatcher n2 --reason TEXT", Rejected.Replace("1 }", "0 }", StringComparison.Ordinal))));

    [Theory]
    [InlineData("approve dispatcher")]
    [InlineData("explain dispatcher")]
    [InlineData(null)]
    public void There_are_no_choices_if_the_next_step_is_not_a_promotion(string? nextStep) =>
        Assert.Null(ManualPromotion.FindCandidates(Status(nextStep, Rejected)));

    private static JsonElement Status(string? nextStep, string passedOver) => JsonSerializer.Deserialize<JsonElement>($$"""
        {
          "members": [
            { "name": "n1", "session": { "member": "n1", "incarnation": 2 } },
            { "name": "n2", "session": { "member": "n2", "incarnation": 4 } },
            { "name": "n3", "session": { "member": "n3", "incarnation": 1 } },
            { "name": "n4" }
          ],
          "elections": [{ {{(nextStep is null ? "" : $"\"nextStep\": \"{nextStep}\",")}} "passedOver": [{{passedOver}}] }]
        }
        """);
}
