/** The checks of the broker, the database and services. They change nothing. */
@NullMarked
package dev.tidings.operations.doctor;

import org.jspecify.annotations.NullMarked;
