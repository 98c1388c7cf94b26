package dev.tidings.shop.order;

import dev.tidings.EventType;
import dev.tidings.Subject;
import java.util.UUID;

/** A person has decided on a large order. The decision may come too late, so it is not in the order's stream. */
@EventType("order.reviewed")
record OrderReviewed(@Subject UUID orderId, boolean approved) {}
