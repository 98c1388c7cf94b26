/** What waits or sticks in the tables. */
@NullMarked
package dev.tidings.postgres.internal.monitoring;

import org.jspecify.annotations.NullMarked;
