/** The queues of a service, and their pauses. */
@NullMarked
package dev.tidings.operations.subscription;

import org.jspecify.annotations.NullMarked;
