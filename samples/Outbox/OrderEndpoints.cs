using System.Text.Json;
using Microsoft.EntityFrameworkCore;

namespace Outbox;

/// <summary>The shop's API, which every replica serves.</summary>
internal static class OrderEndpoints
{
    public static void MapOrders(this IEndpointRouteBuilder app)
    {
        app.MapPost("/orders", async (NewOrder request, Shop shop, CancellationToken aborted) =>
        {
            var order = new Order(Guid.CreateVersion7(), request.Product, request.Quantity);
            var json = JsonSerializer.Serialize(new OrderPlaced { OrderId = order.Id }, JsonSerializerOptions.Web);

            // One transaction stores both rows, so that no order lacks its message.
            shop.AddRange(order, new OutboxMessage(Guid.CreateVersion7(), json));
            await shop.SaveChangesAsync(aborted);
            return Results.Created($"/orders/{order.Id}", order);
        });

        app.MapGet("/orders/{id:guid}", async (Guid id, Shop shop, CancellationToken aborted) =>
        {
            var order = await shop.Orders.FindAsync([id], aborted);
            var shipments = await shop.Shipments.CountAsync(shipment => shipment.OrderId == id, aborted);
            return order is null ? Results.NotFound() : Results.Ok(new { order.Id, order.Product, order.Quantity, shipments });
        });
    }
}
