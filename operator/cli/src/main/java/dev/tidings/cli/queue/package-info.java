/** The verb {@code queues}. */
@NullMarked
package dev.tidings.cli.queue;

import org.jspecify.annotations.NullMarked;
