/** Migrates and checks the tables. */
@NullMarked
package dev.tidings.postgres.internal.schema;

import org.jspecify.annotations.NullMarked;
