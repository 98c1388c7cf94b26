/** The views of a schema for the operator's tools. */
@NullMarked
package dev.tidings.postgres.internal.inspection;

import org.jspecify.annotations.NullMarked;
