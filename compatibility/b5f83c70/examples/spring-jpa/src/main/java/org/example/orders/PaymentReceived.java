package org.example.orders;

import dev.tidings.EventType;
import dev.tidings.Subject;
import java.util.UUID;

/** An event of the payment service. */
@EventType("payment.received")
public record PaymentReceived(@Subject UUID orderId, long cents) {}
