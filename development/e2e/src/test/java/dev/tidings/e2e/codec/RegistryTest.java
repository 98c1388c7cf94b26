package dev.tidings.e2e.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Int32Value;
import dev.tidings.PublishOptions;
import dev.tidings.UnavailableException;
import dev.tidings.e2e.change.Transport;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("faults")
class RegistryTest {

    @RegisterExtension
    final Depot depot = new Depot(Transport.POSTGRES);

    @Test
    void a_silent_registry_fails_the_publish_before_the_commit() {
        var tidings = depot.start(depot.noting());
        depot.registry.fallSilent();

        assertThatThrownBy(() -> tidings.inTransaction(tx -> {
                    tx.publish(Int32Value.of(1));
                    tx.publish(new Parcel(7, 1));
                }))
                .isInstanceOf(UnavailableException.class)
                .hasMessageContaining("parcel.sent: its codec is not available");

        depot.registry.wake();
        Depot.publish(tidings, new Parcel(0, 1), Int32Value.of(0));
        await().until(() -> depot.scans.contains(0));
        assertThat(depot.scans).containsExactly(0);
        depot.awaitEachOnceInOrder(1, 1);
    }

    @Test
    void a_registry_that_refuses_connections_fails_the_publish_as_unavailable() {
        var tidings = depot.start(depot.builder());
        depot.registry.close();

        assertThatThrownBy(() -> tidings.inTransaction(tx -> tx.publish(new Parcel(0, 1))))
                .isInstanceOf(UnavailableException.class);
    }

    @Test
    void an_incompatible_schema_fails_the_transaction_with_the_reason_of_the_registry() {
        var tidings = depot.start(depot.builder());
        depot.registry.object("the field note has no default");

        assertThatThrownBy(() -> Depot.publish(tidings, Int32Value.of(1), new Parcel(0, 1)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("the field note has no default");
        assertThat(depot.count("outbox")).isZero();
    }

    @Test
    void messages_wait_in_order_for_a_silent_registry_while_other_subjects_go_on() {
        var publisher = depot.start(depot.noting());
        publisher.stopConsuming();
        Depot.publish(publisher, Depot.parcels(0, 20, 2));
        Depot.publish(publisher, Int32Value.of(0), Int32Value.of(5), Int32Value.of(6));
        depot.registry.fallSilent();

        depot.start(depot.noting());

        await().until(() -> depot.scans.size() == 2 && depot.count("unhandled where reason = 'undecodable'") == 2);
        assertThat(depot.scans).as("the scan of van 0 is behind its parcels").containsOnly(5, 6);
        depot.registry.wake();
        depot.awaitEachOnceInOrder(20, 2);
        await().until(() -> depot.scans.contains(0));
    }

    @Test
    void a_handler_that_publishes_uses_no_attempt_while_the_registry_is_silent() {
        var tidings =
                depot.start(depot.notingParcels().on(Int32Value.class, (message, tx) -> tx.publish(new Parcel(0, 1))));
        depot.registry.fallSilent();

        Depot.publish(tidings, Int32Value.of(3));

        await().until(() -> depot.count("unhandled where state = 'RETRY' and reason = 'unencodable'") == 1);
        depot.registry.wake();
        depot.awaitEachOnceInOrder(1, 1);
    }

    @Test
    void a_handler_uses_no_attempt_either_if_the_registry_answers_with_an_error() {
        var tidings =
                depot.start(depot.notingParcels().on(Int32Value.class, (message, tx) -> tx.publish(new Parcel(0, 1))));
        depot.registry.object("the leader is not available");

        Depot.publish(tidings, Int32Value.of(3));

        await().until(() -> depot.count("unhandled where state = 'RETRY' and detail like '%the leader%'") == 1);
    }

    @Test
    void the_subject_in_the_registry_follows_the_exchange_of_each_message() {
        var other = depot.name + "_returns";
        var tidings = depot.start(depot.bare().event(depot.parcelClass().otherExchanges(List.of(other))));

        await().ignoreExceptionsInstanceOf(UnavailableException.class)
                .untilAsserted(() -> tidings.inTransaction(
                        tx -> tx.publish(new Parcel(0, 1), PublishOptions.none().exchange(other))));

        assertThat(depot.registry.subjects()).containsExactly(other + "-value");
    }
}
