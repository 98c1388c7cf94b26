/** The search for any text in the tables of all services. */
@NullMarked
package dev.tidings.operations.find;

import org.jspecify.annotations.NullMarked;
