package org.example.codecs;

import com.acme.avro.InvoiceIssued;
import com.acme.avro.OrderPlaced;
import dev.tidings.Publisher;
import dev.tidings.spring.Subscribe;
import org.springframework.stereotype.Component;

@Component
record Billing(Publisher publisher) {

    @Subscribe(queue = "billing")
    void on(OrderPlaced order) {
        publisher.publish(new InvoiceIssued(order.getId(), order.getCents()));
    }
}
