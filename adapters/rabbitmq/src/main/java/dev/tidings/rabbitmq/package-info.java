/** The broker port on AMQP 0-9-1, for RabbitMQ and the embedded broker. */
@NullMarked
package dev.tidings.rabbitmq;

import org.jspecify.annotations.NullMarked;
