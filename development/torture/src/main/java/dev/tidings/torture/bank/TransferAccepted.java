package dev.tidings.torture.bank;

import dev.tidings.EventType;
import dev.tidings.Subject;
import dev.tidings.torture.ledger.Trouble;

/** @param sequence version of the account, which shows the order of the commits */
@EventType(value = "transfer.accepted", subscribers = EventType.Subscribers.REQUIRED)
record TransferAccepted(String id, @Subject String from, String to, long amount, long sequence, Trouble trouble) {}
