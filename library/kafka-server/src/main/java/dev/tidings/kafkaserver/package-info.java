/** Private Kafka servers on loopback, each in a process of its own. */
@NullMarked
package dev.tidings.kafkaserver;

import org.jspecify.annotations.NullMarked;
