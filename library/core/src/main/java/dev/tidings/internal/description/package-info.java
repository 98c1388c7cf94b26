/** What a service tells operators about itself: its queues, the types that it publishes, and the steps of its sagas. */
@NullMarked
package dev.tidings.internal.description;

import org.jspecify.annotations.NullMarked;
