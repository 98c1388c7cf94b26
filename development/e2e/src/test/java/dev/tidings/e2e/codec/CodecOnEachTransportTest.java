package dev.tidings.e2e.codec;

import static org.awaitility.Awaitility.await;

import com.google.protobuf.Int32Value;
import dev.tidings.Backoff;
import dev.tidings.e2e.change.Transport;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class CodecOnEachTransportTest {

    @Nested
    class OnPostgres extends Cases {
        OnPostgres() {
            super(Transport.POSTGRES);
        }
    }

    @Nested
    @Tag("faults")
    @Tag("rabbitmq")
    class OnRabbit extends Cases {
        OnRabbit() {
            super(Transport.RABBITMQ);
        }
    }

    @Nested
    @Tag("faults")
    class OnKafka extends Cases {
        OnKafka() {
            super(Transport.KAFKA);
        }
    }

    abstract static class Cases {

        @RegisterExtension
        final Depot depot;

        Cases(Transport transport) {
            depot = new Depot(transport);
        }

        @Test
        void avro_with_binary_headers_and_protobuf_take_effect_once_and_in_order_through_retries() {
            depot.settings.put("apicurio.registry.headers.enabled", "true");
            Set<Integer> failed = ConcurrentHashMap.newKeySet();
            var tidings = depot.start(depot.subscription()
                    .retry(Backoff.fixed(Duration.ofMillis(10)).attempts(2))
                    .on(
                            Int32Value.class,
                            (message, tx) -> depot.scans.add(message.data().getValue()))
                    .on(Parcel.class, (message, tx) -> {
                        int number = message.data().getNumber();
                        if (number % 7 == 0 && failed.add(number)) throw new IOException("once");
                        depot.parcels.add(message.data());
                    }));

            Depot.publish(tidings, Depot.parcels(0, 40, 4));
            Depot.publish(tidings, Int32Value.of(0), Int32Value.of(300));

            depot.awaitEachOnceInOrder(40, 4);
            await().until(() -> Set.copyOf(depot.scans).equals(Set.of(0, 300)));
        }
    }
}
