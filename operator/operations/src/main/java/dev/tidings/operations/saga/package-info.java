/** Sagas for operators: counts, lists, the steps of one saga, and requests to it. */
@NullMarked
package dev.tidings.operations.saga;

import org.jspecify.annotations.NullMarked;
