/** Tracing of messages with OpenTelemetry. */
@NullMarked
package dev.tidings.opentelemetry;

import org.jspecify.annotations.NullMarked;
