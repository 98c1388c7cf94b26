/** Faults of RabbitMQ. */
@NullMarked
package dev.tidings.torture.fault.rabbitmq;

import org.jspecify.annotations.NullMarked;
