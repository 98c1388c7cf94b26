/**
 * The API for applications: publish messages, subscribe to them, and configure {@link dev.tidings.Tidings}.
 *
 * <p>Adapters use {@code dev.tidings.spi}. Packages below {@code dev.tidings.internal} may change with every release.
 */
@NullMarked
package dev.tidings;

import org.jspecify.annotations.NullMarked;
