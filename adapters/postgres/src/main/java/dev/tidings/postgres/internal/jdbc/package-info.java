/** Connections, their bounds, and values in SQL. It knows no feature. */
@NullMarked
package dev.tidings.postgres.internal.jdbc;

import org.jspecify.annotations.NullMarked;
