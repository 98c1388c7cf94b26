/** Sagas, the same steps by hand, and a service with many open sagas. */
@NullMarked
package dev.tidings.benchmarks.contender.saga;

import org.jspecify.annotations.NullMarked;
