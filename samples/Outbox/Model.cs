using System.ComponentModel.DataAnnotations;

namespace Outbox;

/// <summary>The body of <c>POST /orders</c>.</summary>
public sealed record NewOrder(
    [Required, StringLength(100), RegularExpression(@"\P{Cc}*", ErrorMessage = "{0} must not contain control characters.")] string Product,
    [Range(1, 1000)] int Quantity);

public sealed record Order(Guid Id, string Product, int Quantity);

/// <summary>The message that announces an order.</summary>
public sealed record OrderPlaced
{
    public required Guid OrderId { get; init; }
}

/// <summary>A message that awaits delivery. Its id stays the same in every attempt, so that the receiver can detect duplicates.</summary>
public sealed record OutboxMessage(Guid Id, string Json);

/// <summary>The effect of one message at the receiver.</summary>
public sealed record Shipment(Guid MessageId, Guid OrderId);
