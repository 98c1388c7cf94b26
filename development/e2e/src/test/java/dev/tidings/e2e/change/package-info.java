/** Deployments that change the queues of a running service. */
@NullMarked
package dev.tidings.e2e.change;

import org.jspecify.annotations.NullMarked;
