package dev.tidings.testkit.contract.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.eventstore.StreamId;
import dev.tidings.internal.store.PersonalKeys;
import dev.tidings.internal.store.PersonalKeys.StoredKey;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

/** Rules for the keys of personal data. */
interface PersonalKeysContract {

    String ADA = "ada \"the first\"";

    StoreFixture fixture();

    private PersonalKeys keys() {
        return fixture().store().personalKeys();
    }

    private static StoredKey key(String person) {
        return key(person, "first");
    }

    private static StoredKey key(String person, String master) {
        return new StoredKey(UUID.randomUUID(), person, master, "wrapped");
    }

    private Connection beginWithKeys() throws SQLException {
        var connection = fixture().dataSource().getConnection();
        connection.setAutoCommit(false);
        return connection;
    }

    private StoredKey keyOf(String person) throws SQLException {
        return add(key(person));
    }

    private StoredKey add(StoredKey proposed) throws SQLException {
        try (var connection = beginWithKeys()) {
            var key = keys().keyOf(connection, proposed);
            connection.commit();
            return key;
        }
    }

    @Test
    default void a_person_keeps_the_first_key() throws SQLException {
        var first = keyOf(ADA);

        assertThat(keyOf(ADA)).isEqualTo(first);
        var other = keyOf("grace");
        assertThat(keys().named(List.of(first.id(), other.id(), UUID.randomUUID())))
                .containsExactlyInAnyOrder(first, other);
    }

    @Test
    default void the_master_keys_in_use_are_known() throws SQLException {
        assertThat(keys().masters()).isEmpty();
        add(key(ADA, "old"));
        add(key("grace", "new"));
        add(key("charles", "old"));

        assertThat(keys().masters()).containsExactlyInAnyOrder("new", "old");
    }

    @Test
    default void two_transactions_at_once_make_one_key() throws Exception {
        try (var first = beginWithKeys();
                var other = Executors.newSingleThreadExecutor()) {
            var made = keys().keyOf(first, key(ADA));
            var waiting = other.submit(() -> keyOf(ADA));
            await().during(Duration.ofMillis(200)).until(() -> !waiting.isDone());

            first.commit();

            assertThat(waiting.get()).isEqualTo(made);
        }
    }

    @Test
    default void a_rolled_back_key_never_leaves_its_transaction() throws SQLException {
        try (var open = beginWithKeys()) {
            var made = keys().keyOf(open, key(ADA));

            assertThat(keys().named(open, List.of(made.id()))).containsExactly(made);
            assertThat(keys().named(List.of(made.id()))).isEmpty();
            open.rollback();

            assertThat(keyOf(ADA)).isNotEqualTo(made);
        }
    }

    @Test
    default void an_erased_key_is_gone_with_the_commit() throws SQLException {
        var old = keyOf(ADA);
        try (var erasing = beginWithKeys()) {
            assertThat(keys().erase(erasing, ADA)).isTrue();
            assertThat(keys().named(List.of(old.id()))).containsExactly(old);
            assertThat(keys().keyOf(erasing, key(ADA))).isNotEqualTo(old);
            erasing.rollback();
        }
        assertThat(keyOf(ADA)).isEqualTo(old);

        assertThat(keys().erase(ADA)).isTrue();

        assertThat(keys().named(List.of(old.id()))).isEmpty();
        assertThat(keyOf(ADA)).isNotEqualTo(old);
    }

    @Test
    default void an_erasure_appends_one_event() throws SQLException {
        keyOf(ADA);

        assertThat(keys().erase(ADA)).isTrue();
        assertThat(keys().erase(ADA)).isFalse();

        assertThat(fixture().store().events().read(StreamId.of("tidings-person", ADA), 0, 10))
                .singleElement()
                .satisfies(event -> {
                    assertThat(event.content().type()).isEqualTo("tidings.person-erased");
                    assertThat(event.content().dataschema())
                            .isEqualTo("urn:tidings:schema:tidings.person-erased:1.0.0");
                    assertThat(event.content().data().replace(" : ", ":"))
                            .isEqualTo("{\"person\":\"ada \\\"the first\\\"\"}");
                });
    }
}
