package dev.tidings.postgres.internal.outbox;

import static dev.tidings.postgres.fixtures.Mover.numbers;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.internal.store.Lane;
import dev.tidings.internal.store.OutboxParts;
import dev.tidings.internal.store.OutboxRecords;
import dev.tidings.internal.store.OutboxRecords.Floor;
import dev.tidings.internal.store.OutboxRecords.Position;
import dev.tidings.postgres.fixtures.DeadRows;
import dev.tidings.postgres.fixtures.Mover;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.spi.store.Store;
import dev.tidings.testkit.internal.simulation.ForwardingStore;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A stored floor only saves work. No new owner gets one that may hide a row. */
@Tag("faults")
class FloorsTest {

    private static final int LANE = Lane.of("chair", "");
    private static final String SEQUENCE = "{schema}.outbox_id_" + LANE;
    private static final int FLOOR = 160;

    @RegisterExtension
    final World world = new World();

    private DeadRows dead;
    private OutboxParts outbox;

    @BeforeEach
    void holdSnapshot() throws SQLException {
        world.refuseReservations();
        dead = new DeadRows(world, FLOOR);
        outbox = world.store().outbox();
    }

    @AfterEach
    void endSnapshot() throws SQLException {
        dead.close();
    }

    @Test
    void a_floor_passes_from_owner_to_owner_unless_one_does_not_know_of_it() throws Exception {
        store(FLOOR);
        assertThat(floorOfNextOwner()).isEqualTo(FLOOR);
        assertThat(floorOfNextOwner()).isEqualTo(FLOOR);

        take("without floors");
        outbox.lanes().leave("without floors");

        assertThat(floorOfNextOwner()).isZero();
    }

    @Test
    void a_former_owner_stores_nothing() throws Exception {
        long epoch = store(100);
        take("first");

        outbox.records().storeFloors("first", List.of(new Floor(LANE, epoch, FLOOR)));

        assertThat(world.longs("select id from {schema}.outbox_floor")).containsExactly(100L);
    }

    @Test
    void a_floor_is_not_used_after_the_sequence_has_restarted_or_the_rows_were_restored() throws Exception {
        store(FLOOR);
        world.execute("alter sequence " + SEQUENCE + " restart with 1000; select nextval('" + SEQUENCE + "')");
        assertThat(floorOfNextOwner()).isZero();

        store(FLOOR);
        world.execute("truncate {schema}.outbox");
        DeadRows.add(world, FLOOR);
        assertThat(floorOfNextOwner()).isZero();
    }

    @Test
    void a_floor_is_not_used_after_the_sequence_was_set_back() throws Exception {
        store(FLOOR);
        world.execute("select setval('" + SEQUENCE + "', 100)");
        assertThat(floorOfNextOwner()).as("the sequence is below it").isZero();

        store(FLOOR);
        world.execute(DeadRows.insert(100));
        assertThat(floorOfNextOwner()).as("the sequence has passed it again").isZero();
    }

    @Test
    void a_floor_is_not_used_on_another_server_or_without_need() throws Exception {
        store(FLOOR);
        assertThat(world.count("select count(*) from {schema}.outbox_floors(1)"))
                .isZero();

        dead.close();

        await().until(() -> {
            world.execute("vacuum {schema}.outbox");
            return floorOfNextOwner() == 0;
        });
    }

    @Test
    void a_row_that_a_person_frees_leaves_before_later_ones() throws Exception {
        try (var mover = mover()) {
            mover.publish(1, 1);
            await().until(() -> world.outboxDepth() == 0);
            takeLanesAway();
            mover.publish(2, 3);
        }
        world.execute("update {schema}.outbox set held_until = 'infinity', given_up_at = now()");
        world.execute("select setval('" + SEQUENCE + "', 1000)");
        outbox.lanes().leave("other");
        store(1_000);
        assertThat(floorOfNextOwner()).isEqualTo(FLOOR + 1);
        assertThat(world.store().outboxView().waiting(5)).isZero();

        world.execute("update {schema}.outbox set held_until = null, given_up_at = null");

        assertThat(world.store().outboxView().waiting(5)).isEqualTo(2);
        assertThat(world.store().outboxView().waiting(1)).isEqualTo(1);
        try (var mover = mover()) {
            mover.publish(4, 5);
            await().untilAsserted(() -> assertThat(mover.heard()).isEqualTo(numbers(2, 5)));
        }
    }

    @Test
    void a_row_below_a_wrong_floor_is_found_by_the_check() throws Exception {
        try (var mover = mover()) {
            takeLanesAway();
            mover.publish(1, 1);
        }
        world.execute("select setval('" + SEQUENCE + "', 1000)");
        outbox.lanes().leave("other");
        store(1_000);
        assertThat(floorOfNextOwner()).isEqualTo(1_000);

        try (var mover = mover()) {
            await().until(() -> mover.heard().contains(1L));
        }
    }

    @Test
    void a_floor_stays_below_a_row_whose_transaction_is_open() throws Exception {
        try (var late = world.dataSource().getConnection();
                var statement = late.createStatement()) {
            late.setAutoCommit(false);
            statement.execute(DeadRows.insert(1).replace("{schema}", world.schema()));
            try (var mover = mover()) {
                for (int number = 1; number <= 3; number++) {
                    mover.publish(number, number);
                    await().until(() -> world.outboxDepth() == 0);
                }
            }
            late.commit();
        }

        assertThat(floorOfNextOwner()).isLessThanOrEqualTo(FLOOR);
    }

    @Test
    void a_floor_stays_below_a_row_that_appears_after_the_end_of_the_lease() throws Exception {
        world.execute("select setval('" + SEQUENCE + "', 1000)");
        try (var late = world.dataSource().getConnection();
                var statement = late.createStatement()) {
            late.setAutoCommit(false);
            statement.execute(DeadRows.insert(1).replace("{schema}", world.schema()));
            var searches = new AtomicInteger();
            try (var mover = new Mover(world.store(), builder -> builder.store(counting(searches)))) {
                mover.publish(1, 50);
                await().until(() -> world.outboxDepth() == 0);
                world.execute("update {schema}.outbox_lane set expires_at = now()");
                late.commit();
                int before = searches.get();
                await().until(() -> searches.get() > before);
            }
        }

        assertThat(floorOfNextOwner()).isLessThanOrEqualTo(1_000);
    }

    /** Returns a store that counts the claims that search a gap, when they begin. */
    private Store counting(AtomicInteger searches) {
        InvocationHandler counter = (proxy, method, arguments) -> {
            if (method.getName().equals("claim")
                    && ((List<?>) arguments[1])
                            .stream().map(Position.class::cast).anyMatch(FloorsTest::isSearch))
                searches.incrementAndGet();
            return method.invoke(outbox.records(), arguments);
        };
        var records = (OutboxRecords)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {OutboxRecords.class}, counter);
        return new ForwardingStore(world.store()) {
            @Override
            public OutboxParts outbox() {
                return new OutboxParts(outbox.outbox(), outbox.schedule(), outbox.lanes(), records, outbox.signal());
            }
        };
    }

    /** The relay's check of a cursor has a range too, but asks for no new rows. */
    private static boolean isSearch(Position position) {
        return position.sweep().to() > 0 && position.after() < Long.MAX_VALUE;
    }

    private Mover mover() {
        var mover = new Mover(world.store(), UnaryOperator.identity());
        await().until(() -> world.count("select count(*) from {schema}.outbox_lane where owner is not null") == 64);
        return mover;
    }

    private void takeLanesAway() throws SQLException {
        world.execute("update {schema}.outbox_lane set owner = 'other', epoch = epoch + 1");
    }

    /** Stores a floor as an owner that then leaves. Returns its epoch. */
    private long store(long floor) throws SQLException {
        long epoch = take("first");
        outbox.records().takeFloors("first", List.of());
        outbox.records().storeFloors("first", List.of(new Floor(LANE, epoch, floor)));
        outbox.lanes().leave("first");
        return epoch;
    }

    private long floorOfNextOwner() throws SQLException {
        take("next");
        var floors = outbox.records().takeFloors("next", List.of(LANE));
        outbox.lanes().leave("next");
        return floors.isEmpty() ? 0 : floors.getFirst().id();
    }

    private long take(String owner) throws SQLException {
        return requireNonNull(
                outbox.lanes().take(owner, Lane.COUNT, Mover.LEASE).get(LANE));
    }
}
