/** The bindings and queues that no version of a service wants any more, and their removal. */
@NullMarked
package dev.tidings.operations.queue;

import org.jspecify.annotations.NullMarked;
