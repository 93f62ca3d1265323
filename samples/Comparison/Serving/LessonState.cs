using System.Text.Json;
using Comparison.Phones;

namespace Comparison.Serving;

/// <summary>What all pages show at one instant.</summary>
/// <param name="Projector">The projector's <see cref="Snapshot"/>, as JSON.</param>
/// <param name="Phones">What the phones show, or null if they are disabled.</param>
internal sealed record LessonState(string Projector, PhoneView? Phones)
{
    public static LessonState Of(Stage stage, long now)
    {
        // A question closes after its experiment has begun. Reading it first ensures that the snapshot has a closed question's result.
        var question = stage.Question;
        var snapshot = Snapshot.Of(stage, question, now);
        return new LessonState(
            JsonSerializer.Serialize(snapshot, JsonSerializerOptions.Web),
            stage.Classroom is { } classroom ? new PhoneView(stage, classroom, question, snapshot, now) : null);
    }
}
