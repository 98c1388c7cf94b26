/** The rules for the values in a record's data. */
@NullMarked
package dev.tidings.json.internal.values;

import org.jspecify.annotations.NullMarked;
