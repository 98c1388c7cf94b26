/** Access to the broker, the database and services, and the reasons why it fails. */
@NullMarked
package dev.tidings.operations.access;

import org.jspecify.annotations.NullMarked;
