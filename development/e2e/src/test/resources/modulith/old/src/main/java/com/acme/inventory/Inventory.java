package com.acme.inventory;

import com.acme.orders.OrderCompleted;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.modulith.events.ApplicationModuleListener;
import org.springframework.stereotype.Service;

@Service
class Inventory {

    private final JdbcClient jdbc;

    Inventory(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @ApplicationModuleListener
    void on(OrderCompleted event) {
        book(event.orderId());
    }

    private void book(String orderId) {
        jdbc.sql("insert into effect values ('inventory', ?)").param(orderId).update();
        if (Boolean.getBoolean("inventory.fails")) throw new IllegalStateException("the warehouse is closed");
    }
}
