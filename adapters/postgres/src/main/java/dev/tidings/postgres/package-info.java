/** The store on PostgreSQL 15 or newer, and the migrations that create its tables. */
@NullMarked
package dev.tidings.postgres;

import org.jspecify.annotations.NullMarked;
