package org.example.codecs;

import com.acme.proto.Payment;
import dev.tidings.Codec;
import dev.tidings.EventClass;
import dev.tidings.MessageHandler;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.postgres.PostgresStore;
import javax.sql.DataSource;

/** A second service, in plain Java. Its events are in Protobuf, and its queues in PostgreSQL. */
final class Payments {

    private Payments() {}

    static EventClass<Payment> paymentMade() {
        return EventClass.of(Payment.class, "payment.made")
                .subject(Payment::getAccount)
                .codec(Codec.of(Payment::toByteArray, Payment::parseFrom));
    }

    static Tidings start(DataSource database, MessageHandler<Payment> handler) {
        var store = PostgresStore.of(database);
        store.migrate();
        var tidings = Tidings.builder()
                .source("urn:example:payments")
                .broker(PostgresBroker.of(database))
                .store(store)
                .format(CloudEventsJson.format())
                .event(paymentMade())
                .subscribe(Subscription.of("ledger").ordered().on(Payment.class, handler))
                .build();
        tidings.start();
        return tidings;
    }
}
