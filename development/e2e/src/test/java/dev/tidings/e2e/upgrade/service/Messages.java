package dev.tidings.e2e.upgrade.service;

import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.EventType;
import dev.tidings.ReplyType;
import dev.tidings.Subject;

/** The messages between {@link Sales} and {@link Warehouse}. */
final class Messages {

    /** The identity of an order, and the state of its saga. Numbers rise within a customer. */
    record Order(int customer, int number) {

        String key() {
            return customer + "-" + number;
        }
    }

    @EventType("order.placed")
    record Placed(@Subject String customer, Order order, int phase) {}

    @EventType("order.due")
    record Due(Order order) {}

    @EventType("order.confirmed")
    record Confirmed(Order order) {}

    @EventType("order.rejected")
    record Rejected(Order order) {}

    /** No service answers this command. */
    @CommandType("stock.inspect")
    record Inspect(Order order) implements Command<Done> {}

    @CommandType("stock.reserve")
    record Reserve(Order order) implements Command<Done> {}

    @CommandType("stock.release")
    record PutBack(Order order) implements Command<Done> {}

    @CommandType("stock.check")
    record Check(Order order) implements Command<Checked> {}

    @ReplyType("stock.done")
    record Done() {}

    @ReplyType("stock.checked")
    record Checked(boolean intact) {}

    private Messages() {}
}
