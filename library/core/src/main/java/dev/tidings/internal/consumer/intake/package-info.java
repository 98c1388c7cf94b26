/** Takes messages from the broker or the store, decodes them, and finds duplicates. */
@NullMarked
package dev.tidings.internal.consumer.intake;

import org.jspecify.annotations.NullMarked;
