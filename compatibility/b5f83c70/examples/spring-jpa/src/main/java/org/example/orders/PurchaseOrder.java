package org.example.orders;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Version;
import java.util.UUID;

@Entity
public class PurchaseOrder {

    @Id
    private UUID id;

    private String product;
    private long cents;
    private long paidCents;

    /** If two payments arrive at once, one fails, and Tidings tries it again. */
    @Version
    long version;

    protected PurchaseOrder() {}

    PurchaseOrder(String product, long cents) {
        this.id = UUID.randomUUID();
        this.product = product;
        this.cents = cents;
    }

    OrderPlaced placed() {
        return new OrderPlaced(id, product, cents);
    }

    /** Returns whether this payment completes the price. */
    boolean pay(long amount) {
        boolean wasOpen = paidCents < cents;
        paidCents += amount;
        return wasOpen && paidCents >= cents;
    }
}
