package org.example.kafka.billing;

import dev.tidings.Publisher;
import dev.tidings.RawData;
import dev.tidings.spring.Subscribe;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;

@Service
class Accounts {

    private final JdbcClient jdbc;
    private final Publisher publisher;

    Accounts(JdbcClient jdbc, Publisher publisher) {
        this.jdbc = jdbc;
        this.publisher = publisher;
    }

    /** Replaces a {@code @KafkaListener} in the same group. The row and the event commit together, once. */
    @Subscribe(queue = "billing")
    void open(CustomerCreated customer) {
        long number = jdbc.sql("insert into account (customer_id, email) values (?, ?) returning number")
                .params(customer.id(), customer.email())
                .query(Long.class)
                .single();
        publisher.publish(new AccountOpened(customer.id(), number));
    }

    /** Without this method, tombstones and the topic's other classes would become dead letters. */
    @Subscribe(queue = "billing", exchange = "customers", pattern = "#")
    void ignore(RawData other) {}
}
