package com.acme.inventory;

import com.acme.orders.OrderCompleted;
import dev.tidings.spring.Subscribe;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;

@Service
class Inventory {

    private final JdbcClient jdbc;

    Inventory(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    // snippet: modulith-listener
    @EventListener
    @Subscribe(queue = "inventory.orders")
    void on(OrderCompleted event) {
        book(event.orderId());
    }
    // end

    private void book(String orderId) {
        jdbc.sql("insert into effect values ('inventory', ?)").param(orderId).update();
    }
}
