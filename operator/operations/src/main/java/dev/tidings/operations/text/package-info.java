/** Words that findings and remedies share. */
@NullMarked
package dev.tidings.operations.text;

import org.jspecify.annotations.NullMarked;
