package dev.tidings.torture.bank;

import dev.tidings.EventType;
import dev.tidings.Subject;

/** Event for the second hop. Like a command, it stays in the outbox while no queue takes it. */
@EventType(value = "receipt.write", subscribers = EventType.Subscribers.REQUIRED)
record WriteReceipt(String id, @Subject String from, long amount, long sequence) {}
