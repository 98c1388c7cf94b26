/** Healing: a queue asks the archives of its publishers what it has missed, and fetches that (ADR 57). */
@NullMarked
package dev.tidings.internal.healing;

import org.jspecify.annotations.NullMarked;
