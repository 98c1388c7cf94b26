/** The handler of one message type, and what surrounds the handler of a command. */
@NullMarked
package dev.tidings.internal.handler;

import org.jspecify.annotations.NullMarked;
