package dev.tidings.postgres.internal.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Tidings;
import dev.tidings.postgres.fixtures.OrderServices;
import dev.tidings.postgres.fixtures.Orders;
import dev.tidings.postgres.fixtures.World;
import java.sql.SQLException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Twenty sagas are due at once for the look whether their commands have left the outbox. */
@Tag("faults")
class OutboxLooksTest {

    private static final int SAGAS = 20;

    private static final String LOOKED = "select count(*) from {schema}.saga where revision > 100 and failures = 0";

    @RegisterExtension
    final World world = new World();

    private final OrderServices services = new OrderServices(world);

    /** The commands of all but "o0" have left. That one waits for a queue. */
    @BeforeEach
    void leaveSagasDue() throws SQLException {
        var orders = orders();
        for (int i = 0; i < SAGAS; i++) OrderServices.place(orders, "o" + i, 1);
        await().until(() -> world.count("select count(*) from {schema}.saga") == SAGAS);
        orders.close();
        world.execute("""
            delete from {schema}.outbox where subject <> 'o0';
            update {schema}.saga
               set due_at = now(), revision = 100,
                   progress = jsonb_set(progress, '{steps,0,wake_at}', '"2020-01-01T00:00:00Z"');
            create table {schema}.written (key text, transaction bigint);
            create function {schema}.note() returns trigger language plpgsql as $$
                begin insert into {schema}.written values (new.key, txid_current()); return new; end $$;
            create trigger note before update on {schema}.saga for each row
                when (old.revision = 100 and new.revision = 101) execute function {schema}.note()""");
    }

    private Tidings orders() {
        return services.orders(Orders.saga(1));
    }

    @Test
    void one_transaction_begins_the_timeouts_of_the_commands_that_have_left() {
        var before = world.time("select clock_timestamp()");

        orders();

        await().until(() -> world.count(LOOKED) == SAGAS);
        assertThat(world.count("select count(distinct transaction) from {schema}.written"))
                .isEqualTo(1);
        assertThat(world.texts("select saga_key from {schema}.saga_step where waiting_for <> 'REPLY'"))
                .containsExactly("o0");
        assertThat(world.time("select min(wake_at) from {schema}.saga_step where waiting_for = 'REPLY'"))
                .isAfter(before.plus(Orders.ENDLESS_PATIENCE));
        assertThat(world.count("select count(*) from {schema}.saga s join {schema}.saga_step p on p.saga = s.id"
                        + " where s.due_at is distinct from p.wake_at"))
                .isZero();
    }

    @Test
    void a_look_changes_nothing_but_the_steps() throws SQLException {
        world.execute("""
            update {schema}.saga set progress = progress ||
                '{"cancelled": true, "reason": "too dear", "stuck_reason": "no van", "deadline": "2100-01-01T00:00:00Z"}'""");
        var rest = "select distinct (progress - 'steps')::text from {schema}.saga";
        var before = world.texts(rest);

        orders();

        await().until(() -> world.count(LOOKED) == SAGAS);
        assertThat(world.texts(rest)).isEqualTo(before);
    }

    @Test
    void a_saga_that_cannot_be_stored_holds_up_no_other() throws SQLException {
        world.execute("alter table {schema}.written add check (key <> 'o7')");

        orders();

        awaitAllBut("o7");
    }

    @Test
    void a_saga_of_a_later_release_holds_up_no_other() throws SQLException {
        world.execute("update {schema}.saga set name = 'unseen'");
        orders();

        world.execute("""
            update {schema}.saga set name = 'order',
                   progress = case when key = 'o7' then jsonb_set(progress, '{steps,0,waiting_for}', '"RAIN"') else progress end""");

        awaitAllBut("o7");
    }

    private void awaitAllBut(String failing) {
        await().until(() -> world.count(LOOKED) == SAGAS - 1);
        await().untilAsserted(() -> assertThat(world.texts("select key from {schema}.saga where failures > 0"))
                .containsExactly(failing));
    }
}
