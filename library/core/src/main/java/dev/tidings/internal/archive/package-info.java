/** An instance's part in the archive of sent messages: its settings, its upkeep, and the messages that bypass the outbox. */
@NullMarked
package dev.tidings.internal.archive;

import org.jspecify.annotations.NullMarked;
