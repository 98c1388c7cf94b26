/** The parts of a broker beyond publishing and consuming, with their values. */
@NullMarked
package dev.tidings.internal.broker;

import org.jspecify.annotations.NullMarked;
