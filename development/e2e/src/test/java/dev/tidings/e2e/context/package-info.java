/** Tests of interceptors, propagated extensions and trace ids. */
@NullMarked
package dev.tidings.e2e.context;

import org.jspecify.annotations.NullMarked;
