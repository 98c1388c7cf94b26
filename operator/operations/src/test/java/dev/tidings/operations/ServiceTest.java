package dev.tidings.operations;

import static dev.tidings.deadletter.UnhandledFilter.ALL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.StoreException;
import dev.tidings.operations.access.DatabaseReason;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ServiceTest {

    private static final Action ACTION = new Action("ada", "dlq discard", "dead letter 1", "sent by hand");
    private static final Service.Change DISCARD =
            bound -> bound.store().deadLetters().discard(ALL, "sent by hand");

    @RegisterExtension
    final OwnService own = new OwnService();

    @Test
    void an_action_commits_its_change_with_who_what_how_many_and_why() throws SQLException {
        own.dead(3);

        assertThat(own.service().act(ACTION, DISCARD)).isEqualTo(3);

        assertThat(own.count("unhandled where state = 'DISCARDED'")).isEqualTo(3);
        assertThat(own.texts("select concat_ws('|', who, what, about, why, count) from {schema}.operator_audit"))
                .containsExactly("ada|dlq discard|dead letter 1|sent by hand|3");
    }

    @Test
    void an_action_that_changes_nothing_leaves_no_row() throws SQLException {
        assertThat(own.service().act(ACTION, DISCARD)).isZero();
        assertThat(own.count("operator_audit")).isZero();
    }

    @Test
    void a_refused_audit_row_undoes_each_transaction_of_the_stores_loop() throws SQLException {
        own.dead(1_100);
        own.execute("update {schema}.unhandled set blocks = true where id <= 3");
        own.refuse("insert on operator_audit");

        assertThatThrownBy(() -> own.service().act(ACTION, DISCARD)).hasMessageContaining("disk full");

        assertThat(own.count("unhandled where state = 'DEAD'")).isEqualTo(1_100);
        assertThat(own.texts("select 1 from pg_locks where locktype = 'advisory'"))
                .isEmpty();
    }

    @Test
    void a_change_that_fails_late_leaves_nothing() throws SQLException {
        own.dead(1);
        own.refuse("update on unhandled");

        assertThatThrownBy(() -> own.service().act(ACTION, bound -> {
                    bound.store().pauses().pause("mails.queue", "first");
                    return DISCARD.on(bound);
                }))
                .isInstanceOf(StoreException.class);

        assertThat(own.count("subscription_pause") + own.count("operator_audit"))
                .isZero();
    }

    @Test
    void a_change_that_fails_at_the_commit_takes_its_audit_row_along() throws SQLException {
        assertThatThrownBy(() -> own.service().act(ACTION, bound -> {
                    bound.update("create temporary table twice (n int unique deferrable initially deferred)");
                    return bound.update("insert into twice values (1), (1)");
                }))
                .hasMessageContaining("duplicate key");

        assertThat(own.count("operator_audit")).isZero();
    }

    @Test
    void an_error_that_the_change_has_caught_does_not_look_like_a_commit() throws SQLException {
        own.dead(1);

        assertThatThrownBy(() -> own.service().inTransaction(bound -> {
                    long count = DISCARD.on(bound);
                    assertThatThrownBy(() -> bound.query("select 1 / 0", row -> 0))
                            .hasMessageContaining("zero");
                    return count;
                }))
                .isInstanceOf(SQLException.class);

        assertThat(own.count("unhandled where state = 'DEAD'")).isOne();
    }

    @Test
    void a_part_that_rolls_back_takes_earlier_and_later_parts_along() throws SQLException {
        own.dead(1);

        assertThatThrownBy(() -> own.service().act(ACTION, bound -> {
                    bound.store().pauses().pause("mails.queue", "first");
                    assertThatThrownBy(() -> bound.inTransaction(inner -> inner.update("nonsense")))
                            .isInstanceOf(SQLException.class);
                    return DISCARD.on(bound);
                }))
                .hasMessageContaining("rolled back");

        assertThat(own.count("subscription_pause") + own.count("operator_audit"))
                .isZero();
        assertThat(own.count("unhandled where state = 'DEAD'")).isOne();
    }

    @Test
    void nobody_sees_a_part_of_an_action_or_hears_of_it_before_its_commit() throws SQLException {
        own.dead(1);
        try (var listener = own.with("application_name=listener").getConnection();
                var statement = listener.createStatement()) {
            statement.execute("listen news");
            var session = listener.unwrap(org.postgresql.PGConnection.class);

            own.service().act(ACTION, bound -> {
                bound.update("notify news");
                long count = DISCARD.on(bound);
                statement.execute("select");
                assertThat(session.getNotifications()).isNullOrEmpty();
                assertThat(own.count("unhandled where state = 'DEAD'")).isOne();
                return count;
            });

            assertThat(session.getNotifications(0)).hasSize(1);
        }
    }

    @Test
    void a_lock_timeout_ends_an_action_whole() throws SQLException {
        own.dead(1);
        var impatient = new Service(
                "mails", own.with("lock_timeout=20ms"), own.service().store().schema());

        own.service().inTransaction(holder -> {
            holder.query("select from {schema}.unhandled for update", row -> 0);
            assertThatThrownBy(() -> impatient.act(ACTION, bound -> {
                        bound.store().pauses().pause("mails.queue", "first");
                        return DISCARD.on(bound);
                    }))
                    .rootCause()
                    .hasMessageContaining("lock timeout");
            return 0;
        });

        assertThat(own.count("subscription_pause") + own.count("operator_audit"))
                .isZero();
    }

    @Test
    void the_settings_of_an_applications_pool_lose_no_change() throws SQLException {
        var serializable = own.with("default_transaction_isolation=serializable");
        var pool = (DataSource) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DataSource.class}, (proxy, method, arguments) -> {
                    var connection = serializable.getConnection();
                    connection.setAutoCommit(false);
                    return connection;
                });
        var service = new Service("mails", pool, own.service().store().schema());

        service.update(OwnService.deadLetters(2));
        service.act(ACTION, bound -> {
            assertThat(bound.query("show transaction_isolation", row -> row.getString(1)))
                    .containsExactly("read committed");
            return DISCARD.on(bound);
        });

        assertThat(own.count("unhandled where state = 'DISCARDED'")).isEqualTo(2);
    }

    @Test
    void a_replica_and_a_role_without_rights_on_the_trail_change_nothing_and_get_a_remedy() throws SQLException {
        own.dead(1);
        own.execute("revoke insert on {schema}.operator_audit from current_user");

        assertRefused(
                "default_transaction_read_only=off", "denied for table operator_audit", "Use the role of the services");
        assertRefused("default_transaction_read_only=on", "read-only transaction", "This is a replica");
    }

    private void assertRefused(String setting, String reason, String remedy) throws SQLException {
        var service =
                new Service("mails", own.with(setting), own.service().store().schema());

        assertThatThrownBy(
                        () -> service.act(ACTION, bound -> bound.update("update {schema}.unhandled set replays = 9")))
                .isInstanceOfSatisfying(SQLException.class, e -> {
                    assertThat(DatabaseReason.of(e)).contains(reason);
                    assertThat(DatabaseReason.remedy(e)).contains(remedy);
                });
        assertThat(own.count("unhandled where replays = 9")).isZero();
    }

    @Test
    void odd_and_long_texts_do_not_prevent_a_change() throws SQLException {
        own.dead(1);
        var odd = "a\0b \uD800 😀 '; {schema} ? <b>\n";

        own.service().act(new Action("😀".repeat(500), "dlq discard", odd, "x".repeat(100_000)), DISCARD);

        assertThat(own.texts("select unnest(array[who, about, why]) from {schema}.operator_audit"))
                .containsExactly(
                        "😀".repeat(99) + "…", "a\\u0000b \\ud800 😀 '; {schema} ? <b>\n", "x".repeat(1_999) + "…");
    }
}
