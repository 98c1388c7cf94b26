package com.acme.billing;

import com.acme.orders.OrderCompleted;
import dev.tidings.spring.Subscribe;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;

@Service
class Billing {

    private final JdbcClient jdbc;

    Billing(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Subscribe(queue = "billing.orders")
    void on(OrderCompleted event) {
        book(event.orderId());
    }

    private void book(String orderId) {
        jdbc.sql("insert into effect values ('billing', ?)").param(orderId).update();
    }
}
