/** The broker on RabbitMQ. */
@NullMarked
package dev.tidings.spring.internal.rabbitmq;

import org.jspecify.annotations.NullMarked;
