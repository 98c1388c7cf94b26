/** The manifests in {@code ops/kubernetes}, run as plain processes. */
@NullMarked
package dev.tidings.e2e.kubernetes;

import org.jspecify.annotations.NullMarked;
