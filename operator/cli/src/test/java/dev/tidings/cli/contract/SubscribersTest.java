package dev.tidings.cli.contract;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.EventType;
import dev.tidings.cli.Parts;
import dev.tidings.cli.UnhandledRows;
import dev.tidings.contracts.Contract;
import dev.tidings.contracts.RecordContracts;
import dev.tidings.internal.store.Announcements.Announcement;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.internal.inspection.StoreInspection;
import dev.tidings.spi.MessageTypes;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(Parts.Extension.class)
class SubscribersTest {

    @EventType("price.changed")
    record PriceChanged(String article) {}

    @Test
    void the_queues_of_an_announced_broadcast_are_no_unknown_subscribers(Parts parts) throws SQLException {
        var type = MessageTypes.of(PriceChanged.class).typeOf(PriceChanged.class);
        var contract = Contract.of(type, CloudEventsJson.format());
        var schema = UnhandledRows.fresh(parts).schema();
        var reads = new RecordContracts().describe(type, CloudEventsJson.format());
        PostgresStore.of(parts.dataSource(), schema)
                .parts()
                .announcements()
                .replace(
                        "urn:shop",
                        List.of(new Announcement(
                                "urn:shop", "prices.cache", type.name(), type.version(), reads, Instant.now())));
        var stores = List.of(StoreInspection.of(parts.dataSource(), schema));

        var announced =
                Subscribers.of(contract, List.of(contract), stores, List.of(), Set.of("prices.cache.tmp-0123456789"));
        var silent =
                Subscribers.of(contract, List.of(contract), stores, List.of(), Set.of("other.cache.tmp-0123456789"));

        assertThat(announced.areFine()).isTrue();
        assertThat(silent.areFine()).isFalse();
    }
}
