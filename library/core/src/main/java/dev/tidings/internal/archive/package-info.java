/** An instance's part in the archive of sent messages: its switch, its upkeep, and the facts that an audit needs. */
@NullMarked
package dev.tidings.internal.archive;

import org.jspecify.annotations.NullMarked;
