package dev.tidings.torture.bank;

import dev.tidings.EventType;
import dev.tidings.torture.ledger.Hop;

/** Producer and consumer each publish one, with the same id and time. Only the sources differ. */
@EventType(value = "reminder.noted", subscribers = EventType.Subscribers.REQUIRED)
record TransferNoted(String id, String from, long amount, long sequence, Hop hop) {}
