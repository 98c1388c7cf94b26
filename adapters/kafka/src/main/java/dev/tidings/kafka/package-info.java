/** The broker on Apache Kafka. Begin with {@link dev.tidings.kafka.KafkaBroker}. */
@NullMarked
package dev.tidings.kafka;

import org.jspecify.annotations.NullMarked;
