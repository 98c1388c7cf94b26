package com.acme.orders;

import org.springframework.stereotype.Component;
import org.springframework.transaction.event.TransactionalEventListener;

/** A listener that the move has missed. */
@Component
class Forgotten {

    @TransactionalEventListener
    void on(OrderCompleted event) {}
}
