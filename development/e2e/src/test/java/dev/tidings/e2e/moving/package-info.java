/** Three services that move from Spring AMQP to Tidings, as docs/guide/from-spring-amqp.md shows. */
@NullMarked
package dev.tidings.e2e.moving;

import org.jspecify.annotations.NullMarked;
