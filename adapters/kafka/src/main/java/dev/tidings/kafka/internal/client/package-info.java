/** Kafka's clients, and the topics and commits that they see. */
@NullMarked
package dev.tidings.kafka.internal.client;

import org.jspecify.annotations.NullMarked;
