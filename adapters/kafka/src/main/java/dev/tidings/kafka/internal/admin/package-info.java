/** The operator's questions and actions, and changes of queues. */
@NullMarked
package dev.tidings.kafka.internal.admin;

import org.jspecify.annotations.NullMarked;
