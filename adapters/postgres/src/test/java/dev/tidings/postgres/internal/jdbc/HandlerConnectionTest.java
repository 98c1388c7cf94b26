package dev.tidings.postgres.internal.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.Publisher;
import dev.tidings.Subscription;
import dev.tidings.postgres.fixtures.Moved;
import dev.tidings.postgres.fixtures.World;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The limits for a handler's own connection, and for a joined one. */
class HandlerConnectionTest {

    private static final String QUEUE = "moves.queue";
    private static final Backoff SOON = Backoff.fixed(Duration.ofMillis(20)).attempts(3);

    @RegisterExtension
    final World world = new World();

    /** Earlier, such a message counted as handled although its effects were gone. */
    @Test
    void a_handler_that_rolls_back_is_tried_again() {
        var tries = new AtomicInteger();
        var tidings = world.start(application ->
                application.subscribe(Subscription.of(QUEUE).retry(SOON).on(Moved.class, (message, tx) -> {
                    world.effect(tx::connection, "chair", "1");
                    if (tries.incrementAndGet() == 1) rollBackInSilence(tx.connection());
                })));
        tidings.inTransaction(tx -> tx.publish(new Moved("chair", 1)));

        await().until(() -> world.effects("chair") == 1);
        assertThat(tries).hasValue(2);
    }

    private static void rollBackInSilence(Connection connection) {
        try {
            connection.rollback();
        } catch (SQLException e) {
            assertThat(e.getMessage()).contains("throw an exception");
        }
    }

    @Test
    void a_join_needs_an_open_transaction() throws Exception {
        var tidings = world.start(application -> application.types(Moved.class));
        Publisher joined;
        try (var connection = world.dataSource().getConnection()) {
            joined = tidings.join(connection);
            refuses(joined, "setAutoCommit(false)");
            connection.setAutoCommit(false);
            joined.publish(new Moved("chair", 1));
            connection.rollback();
        }
        refuses(joined, "is closed");
        assertThat(world.count("select count(*) from {schema}.outbox")).isZero();
    }

    private static void refuses(Publisher joined, String why) {
        assertThatThrownBy(() -> joined.publish(new Moved("chair", 2)))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining(why);
    }
}
