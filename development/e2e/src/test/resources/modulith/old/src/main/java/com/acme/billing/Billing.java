package com.acme.billing;

import com.acme.orders.OrderCompleted;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.modulith.events.ApplicationModuleListener;
import org.springframework.stereotype.Service;

@Service
class Billing {

    private final JdbcClient jdbc;

    Billing(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @ApplicationModuleListener
    void on(OrderCompleted event) {
        book(event.orderId());
    }

    private void book(String orderId) {
        jdbc.sql("insert into effect values ('billing', ?)").param(orderId).update();
    }
}
