package dev.tidings.shop.email;

import java.util.UUID;

/** An order has ended. A handler of this type receives both events. */
sealed interface OrderEnded permits OrderConfirmed, OrderRejected {

    UUID customerId();
}
