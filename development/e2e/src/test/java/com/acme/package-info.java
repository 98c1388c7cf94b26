/** The classes that services on Spring AMQP share. Their names travel in the header {@code __TypeId__}. */
@NullMarked
package com.acme;

import org.jspecify.annotations.NullMarked;
