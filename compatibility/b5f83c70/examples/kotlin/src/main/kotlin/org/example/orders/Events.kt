package org.example.orders

import dev.tidings.EventType
import dev.tidings.Personal
import dev.tidings.Subject
import java.util.UUID

sealed interface OrderEvent

@EventType("order.placed")
@JvmRecord
data class OrderPlaced(
    @Subject val orderId: UUID,
    val customerId: String,
    @Personal(of = "customerId") val address: String,
    val products: List<String>,
    val note: String? = null,
) : OrderEvent

@EventType("order.cancelled")
@JvmRecord
data class OrderCancelled(@Subject val orderId: UUID, val reason: String?) : OrderEvent
