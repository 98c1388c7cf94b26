/** The audit of sent messages against the subscribers' inboxes, and the repair of missing ones (ADR 45). */
@NullMarked
package dev.tidings.operations.audit;

import org.jspecify.annotations.NullMarked;
