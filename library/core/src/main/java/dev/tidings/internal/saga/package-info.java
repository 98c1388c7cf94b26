/** The saga engine: decides what an instance does next, and stores it (Process Manager). */
@NullMarked
package dev.tidings.internal.saga;

import org.jspecify.annotations.NullMarked;
