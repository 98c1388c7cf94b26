/** An embedded AMQP 0-9-1 broker and an embedded PostgreSQL server, for a start with nothing installed. */
@NullMarked
package dev.tidings.embedded;

import org.jspecify.annotations.NullMarked;
