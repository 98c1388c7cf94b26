/** The inbox, retries, dead letters and stored replies. */
@NullMarked
package dev.tidings.postgres.internal.inbox;

import org.jspecify.annotations.NullMarked;
