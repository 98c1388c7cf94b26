/** The access of the operator's tool and the console. It is no public API. */
@NullMarked
package dev.tidings.kafka.internal;

import org.jspecify.annotations.NullMarked;
