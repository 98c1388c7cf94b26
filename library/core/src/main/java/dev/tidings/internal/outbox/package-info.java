/** The relay: it publishes the messages that transactions have stored in the outbox (Transactional Outbox). */
@NullMarked
package dev.tidings.internal.outbox;

import org.jspecify.annotations.NullMarked;
