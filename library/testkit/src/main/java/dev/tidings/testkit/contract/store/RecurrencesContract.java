package dev.tidings.testkit.contract.store;

import static dev.tidings.testkit.contract.store.StoreSteps.assertWaits;
import static dev.tidings.testkit.contract.store.StoreSteps.begin;
import static dev.tidings.testkit.contract.store.StoreSteps.meanwhile;
import static dev.tidings.testkit.contract.store.StoreSteps.transact;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.tidings.internal.store.Recurrences;
import dev.tidings.internal.store.Recurrences.Position;
import java.net.URI;
import java.sql.SQLException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Rules for the positions of recurring messages. A store without them skips these cases. */
interface RecurrencesContract {

    StoreFixture fixture();

    private Recurrences recurrences() {
        var recurrences = fixture().store().recurrences();
        assumeTrue(recurrences != null, "this store has no recurring messages");
        return requireNonNull(recurrences);
    }

    private static URI shop() {
        return URI.create("urn:contract:shop");
    }

    private static Position position(int last, int next) {
        return new Position(Instant.ofEpochSecond(last), Instant.ofEpochSecond(next));
    }

    private @Nullable Position stored() throws SQLException {
        return recurrences().read(shop(), "report").position();
    }

    private boolean replace(@Nullable Position expected, Position position) throws Exception {
        var recurrences = recurrences();
        return transact(fixture(), connection -> recurrences.replace(connection, shop(), "report", expected, position));
    }

    @Test
    default void a_position_is_replaced_only_if_it_is_the_expected_one() throws Exception {
        assertThat(replace(position(0, 1), position(1, 2))).isFalse();
        assertThat(replace(null, position(1, 2))).isTrue();

        assertThat(replace(null, position(2, 3))).isFalse();
        assertThat(replace(position(0, 2), position(2, 3))).isFalse();
        assertThat(replace(position(1, 3), position(2, 3))).isFalse();
        assertThat(stored()).isEqualTo(position(1, 2));

        assertThat(replace(position(1, 2), position(2, 3))).isTrue();
        assertThat(stored()).isEqualTo(position(2, 3));
    }

    @Test
    default void each_source_and_name_has_its_own_position() throws Exception {
        replace(null, position(1, 2));

        assertThat(recurrences().read(shop(), "bill").position()).isNull();
        assertThat(recurrences().read(URI.create("urn:contract:bank"), "report").position())
                .isNull();
    }

    @Test
    default void a_position_is_read_with_the_time_of_the_schedule() throws Exception {
        var before = transact(fixture(), fixture().store().outbox().schedule()::now);
        var now = recurrences().read(shop(), "report").now();

        assertThat(now)
                .isBetween(
                        before, transact(fixture(), fixture().store().outbox().schedule()::now));
    }

    @Test
    default void of_two_transactions_that_replace_a_position_only_the_first_succeeds() throws Exception {
        replace(null, position(1, 2));
        try (var first = begin(fixture())) {
            recurrences().replace(first, shop(), "report", position(1, 2), position(2, 3));
            var second = meanwhile(() -> replace(position(1, 2), position(2, 4)));
            assertWaits(second);
            assertThat(stored()).isEqualTo(position(1, 2));

            first.commit();

            assertThat(second.get()).isFalse();
        }
        assertThat(stored()).isEqualTo(position(2, 3));
    }

    @Test
    default void a_rollback_keeps_the_position() throws Exception {
        replace(null, position(1, 2));
        try (var transaction = begin(fixture())) {
            recurrences().replace(transaction, shop(), "report", position(1, 2), position(2, 3));
            transaction.rollback();
        }

        assertThat(stored()).isEqualTo(position(1, 2));
    }
}
