/** Access for operators to unhandled messages: dead letters wait for a person, retries for their next attempt. */
@NullMarked
package dev.tidings.deadletter;

import org.jspecify.annotations.NullMarked;
