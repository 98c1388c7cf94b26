/** The verb {@code doctor}: checks the broker, the database and services, and changes nothing. */
@NullMarked
package dev.tidings.cli.doctor;

import org.jspecify.annotations.NullMarked;
