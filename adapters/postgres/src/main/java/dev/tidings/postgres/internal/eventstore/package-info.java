/** Events, projections, and the keys of personal data. */
@NullMarked
package dev.tidings.postgres.internal.eventstore;

import org.jspecify.annotations.NullMarked;
