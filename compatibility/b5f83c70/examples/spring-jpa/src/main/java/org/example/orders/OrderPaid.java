package org.example.orders;

import dev.tidings.EventType;
import dev.tidings.Subject;
import java.util.UUID;

@EventType("order.paid")
public record OrderPaid(@Subject UUID orderId) {}
