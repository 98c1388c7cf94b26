/** The broker on Kafka. */
@NullMarked
package dev.tidings.spring.internal.kafka;

import org.jspecify.annotations.NullMarked;
