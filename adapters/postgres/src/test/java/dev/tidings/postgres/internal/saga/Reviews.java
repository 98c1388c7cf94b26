package dev.tidings.postgres.internal.saga;

import static dev.tidings.saga.Outcome.fail;
import static dev.tidings.saga.Outcome.proceed;
import static java.time.Duration.ofDays;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventType;
import dev.tidings.Subject;
import dev.tidings.postgres.fixtures.Orders.OrderState;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.saga.Saga;
import dev.tidings.saga.Wait;
import java.sql.SQLException;
import java.util.List;

/** Sagas of orders that wait for a review, and the questions of their tests. */
final class Reviews {

    static final String EVENTS = "saga.order.events";
    static final String REPLIES = "saga.order.1.replies";

    @EventType("review.approved")
    record Approved(@Subject String order, String by) {}

    @EventType("review.refused")
    record Refused(@Subject String order) {}

    private final World world;

    Reviews(World world) {
        this.world = world;
    }

    static Saga<OrderState> reviewed(Saga<OrderState> saga) {
        return saga.waitFor("review", OrderState::order, Reviews::approval);
    }

    /** Appends the reviewer to the charge. */
    static Wait<OrderState> approval(Wait<OrderState> wait) {
        return wait.on(Approved.class, Approved::order, (s, event) -> proceed(s.charged(s.charge() + event.by())))
                .on(Refused.class, Refused::order, (s, event) -> fail(s, "refused"))
                .timeout(ofDays(2), s -> fail(s, "no review"));
    }

    void awaitOpen(int waits) {
        await().until(() -> world.count("select count(*) from {schema}.saga_wait where is_open") == waits);
    }

    void awaitKept(int events) {
        await().until(() -> world.count("select count(*) from {schema}.saga_event") == events);
    }

    /** Returns the status, and then the reason or the charge. */
    String end(String order) {
        var sql = "select trim(status || ' ' || coalesce(reason, state ->> 'charge')) from {schema}.saga where key = '"
                + order + "' and status not in ('RUNNING', 'COMPENSATING')";
        return await().until(() -> world.texts(sql), found -> !found.isEmpty()).getFirst();
    }

    List<String> late() {
        return world.texts(
                "select cause from {schema}.saga_transition where steps like '%no longer waiting' order by revision");
    }

    /** Lets each wait that has a limit end now. */
    void passTime() throws SQLException {
        world.execute("""
                update {schema}.saga set due_at = now(), revision = revision + 1, progress = jsonb_set(progress, '{steps}', (
                    select jsonb_agg(case when s ->> 'wake_at' is null then s else s || jsonb_build_object('wake_at', now()) end)
                      from jsonb_array_elements(progress -> 'steps') s))""");
    }
}
