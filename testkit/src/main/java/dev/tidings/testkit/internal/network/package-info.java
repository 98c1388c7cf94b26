/** Sockets that tests observe. */
@NullMarked
package dev.tidings.testkit.internal.network;

import org.jspecify.annotations.NullMarked;
