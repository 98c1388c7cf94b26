/** RabbitMQ nodes for tests, from an installed RabbitMQ. */
@NullMarked
package dev.tidings.testkit.rabbit;

import org.jspecify.annotations.NullMarked;
