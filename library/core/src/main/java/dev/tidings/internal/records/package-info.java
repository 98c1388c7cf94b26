/** Reads the declarations of the application's records, in Java and in Kotlin. */
@NullMarked
package dev.tidings.internal.records;

import org.jspecify.annotations.NullMarked;
