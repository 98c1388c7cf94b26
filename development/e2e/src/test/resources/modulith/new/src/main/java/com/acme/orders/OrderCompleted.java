package com.acme.orders;

import dev.tidings.EventType;

// snippet: modulith-event
@EventType("order.completed")
public record OrderCompleted(String orderId) {}
// end
