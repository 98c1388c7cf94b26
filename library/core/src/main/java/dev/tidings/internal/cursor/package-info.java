/** The cursors of queues into the archives of their publishers: their stored form, and what consumers ask of them. */
@NullMarked
package dev.tidings.internal.cursor;

import org.jspecify.annotations.NullMarked;
