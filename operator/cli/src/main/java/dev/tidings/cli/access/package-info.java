/** Access to the broker, the database and HTTP endpoints, with reasons and remedies for failures. */
@NullMarked
package dev.tidings.cli.access;

import org.jspecify.annotations.NullMarked;
