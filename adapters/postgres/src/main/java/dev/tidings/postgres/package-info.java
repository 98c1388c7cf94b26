/** The store and the queues on PostgreSQL 15 or newer, and the migrations that create their tables. */
@NullMarked
package dev.tidings.postgres;

import org.jspecify.annotations.NullMarked;
