/** The causes of dead letters. Lists, bulk jobs and the doctor share this one definition. */
@NullMarked
package dev.tidings.operations.cause;

import org.jspecify.annotations.NullMarked;
