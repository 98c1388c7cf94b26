/** The ports that Tidings' own adapters have beside the public ones, with their values. They may change in each release. */
@NullMarked
package dev.tidings.internal.ports;

import org.jspecify.annotations.NullMarked;
