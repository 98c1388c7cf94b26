/** Publishes to a cluster, makes it fit the wanted topology, and finds its troubles. */
@NullMarked
package dev.tidings.kafka.internal.cluster;

import org.jspecify.annotations.NullMarked;
