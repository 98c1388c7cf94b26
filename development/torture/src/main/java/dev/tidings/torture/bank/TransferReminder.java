package dev.tidings.torture.bank;

import dev.tidings.EventType;

/** Scheduled when the transfer is accepted. */
@EventType(value = "reminder.due", subscribers = EventType.Subscribers.REQUIRED)
record TransferReminder(String id, String from, long amount, long sequence) {}
