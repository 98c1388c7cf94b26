package org.example.orders;

import dev.tidings.EventType;
import dev.tidings.Subject;
import java.util.UUID;

@EventType("order.placed")
public record OrderPlaced(@Subject UUID orderId, String product, long cents) {}
