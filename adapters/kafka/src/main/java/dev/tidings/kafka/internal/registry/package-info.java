/** The queues and their bindings, in the shared topic or in a table. */
@NullMarked
package dev.tidings.kafka.internal.registry;

import org.jspecify.annotations.NullMarked;
