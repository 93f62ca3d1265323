using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Failover.Administration;

/// <summary>
/// Builds the request body. Most services display the text field and ignore unknown fields; the others are detected by host name.
/// </summary>
internal static class WebhookBody
{
    public static byte[] Create(Uri address, Alert alert)
    {
        var body = (JsonObject)JsonSerializer.SerializeToNode(alert, AlertJson.Default.Alert)!;
        var host = address.Host;
        if (host == "chat.googleapis.com")
        {
            // Google Chat rejects messages with unknown fields.
            body = new JsonObject { ["text"] = alert.Text };
        }
        else if (host is "discord.com" or "discordapp.com")
        {
            body["content"] = alert.Text;
        }
        else if (host.EndsWith(".logic.azure.com", StringComparison.Ordinal)
            || host.EndsWith(".api.powerplatform.com", StringComparison.Ordinal))
        {
            // A Microsoft Teams workflow posts the attached cards. Other workflows share these hosts and read the remaining fields.
            body["type"] = "message";
            body["attachments"] = new JsonArray(CreateCard(alert.Text));
        }

        return Encoding.UTF8.GetBytes(body.ToJsonString());
    }

    private static JsonObject CreateCard(string text) => new()
    {
        ["contentType"] = "application/vnd.microsoft.card.adaptive",
        ["content"] = new JsonObject
        {
            ["$schema"] = "http://adaptivecards.io/schemas/adaptive-card.json",
            ["type"] = "AdaptiveCard",
            ["version"] = "1.4",
            ["body"] = new JsonArray(new JsonObject { ["type"] = "TextBlock", ["text"] = text, ["wrap"] = true }),
        },
    };
}
