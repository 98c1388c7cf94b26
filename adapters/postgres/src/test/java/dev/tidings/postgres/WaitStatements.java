package dev.tidings.postgres;

import static java.util.Objects.requireNonNull;

import dev.tidings.MessageProperties;
import dev.tidings.internal.saga.VersionedWaits;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.store.SagaWaits;
import dev.tidings.spi.store.SagaWaits.Declared;
import dev.tidings.spi.store.SagaWaits.Event;
import dev.tidings.spi.store.SagaWaits.Match;
import java.net.URI;
import java.sql.Connection;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.sql.DataSource;

/** The statements of sagas that wait, by name. In {@link GrownTables}, half of all waits have the key {@code all}. */
final class WaitStatements {

    /** Less than a scan of any index of these tables. */
    static final int FEW_PAGES = 200;

    static final Declared REVIEW = new Declared("order", 1, "review", List.of("thing.moved"));

    private final DataSource dataSource;
    private final Statements sagas;
    private final SagaWaits waits;

    WaitStatements(DataSource dataSource, String schema) {
        this.dataSource = dataSource;
        this.sagas = new Statements(dataSource, schema);
        this.waits = requireNonNull(PostgresStore.of(dataSource, schema).sagaWaits());
    }

    static Event event(String id) {
        var properties = new MessageProperties("text/plain", null, id, null, null, null, null, null, Map.of());
        var message = new IncomingMessage("saga.order.events", "things", "thing.moved", properties, new byte[0]);
        return new Event(URI.create("urn:tidings:test"), id, "thing.moved", message);
    }

    Map<String, PageCount.Work> all() {
        var all = new LinkedHashMap<String, PageCount.Work>();
        all.put("end a wait by an event", withWait((connection, saga, match) -> {
            waits.keep(connection, match, event("one"), Duration.ofDays(1));
            waits.close(
                    connection,
                    saga,
                    "review",
                    requireNonNull(waits.next(connection, saga, "review", 0)).position());
        }));
        all.put("note a late event", withWait((connection, saga, match) -> {
            waits.keep(connection, match, event("late"), Duration.ofDays(1));
            waits.close(connection, saga, "review", 0);
        }));
        all.put(
                "find the wait of a key",
                withWait((connection, saga, match) -> waits.waiters(connection, match, null, 10)));
        all.put(
                "find a page of many waits",
                withWait((connection, saga, match) ->
                        waits.waiters(connection, match("all"), new UUID(Long.MIN_VALUE, 0), 10)));
        all.put("find the newest version", () -> waits.newestVersion("order"));
        var versioned = (VersionedWaits) waits;
        all.put("find other versions", () -> versioned.versionsBesides("order", List.of(0)));
        all.put("restore an event", withWait((connection, saga, match) -> {
            waits.keep(connection, match(""), event("aside"), Duration.ofDays(1));
            var taken = requireNonNull(versioned.take(connection, match("")));
            versioned.keepAt(connection, match, event("aside"), Duration.ofDays(1), taken.position());
            versioned.nextOf(connection, saga, REVIEW, 0);
        }));
        all.put("forget expired events", () -> {
            withWait((connection, saga, match) -> {
                        waits.keep(connection, match, event("needed"), Duration.ZERO);
                        waits.keep(connection, match("nobody"), event("stray"), Duration.ZERO);
                    })
                    .run();
            waits.forget(10);
        });
        return all;
    }

    private static Match match(String key) {
        return new Match("order", "review", key);
    }

    private interface WithWait {
        void run(Connection connection, UUID saga, Match match) throws Exception;
    }

    /** Begins a saga and opens its wait before the work. */
    private PageCount.Work withWait(WithWait work) {
        return () -> {
            var saga = sagas.begin(null);
            try (var connection = dataSource.getConnection()) {
                waits.open(connection, saga, REVIEW, saga.toString(), null);
                work.run(connection, saga, match(saga.toString()));
            }
        };
    }
}
