/** Broker nodes, databases and processes on loopback, with a proxy on each connection. */
@NullMarked
package dev.tidings.torture.world;

import org.jspecify.annotations.NullMarked;
