/** Contracts of messages: their form on the wire, and whether a change breaks another service. */
@NullMarked
package dev.tidings.contracts;

import org.jspecify.annotations.NullMarked;
