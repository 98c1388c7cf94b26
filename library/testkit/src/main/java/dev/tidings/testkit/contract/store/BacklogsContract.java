package dev.tidings.testkit.contract.store;

import static dev.tidings.testkit.contract.store.StoreSteps.LONG;
import static dev.tidings.testkit.contract.store.StoreSteps.eventually;
import static dev.tidings.testkit.contract.store.StoreSteps.key;
import static dev.tidings.testkit.contract.store.StoreSteps.publish;
import static dev.tidings.testkit.contract.store.StoreSteps.storeSaga;
import static dev.tidings.testkit.contract.store.UnhandledSteps.QUEUE;
import static dev.tidings.testkit.contract.store.UnhandledSteps.failure;
import static dev.tidings.testkit.contract.store.UnhandledSteps.message;
import static dev.tidings.testkit.contract.store.UnhandledSteps.ofQueue;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.StreamId;
import dev.tidings.internal.store.EventLog.Append;
import dev.tidings.internal.store.EventLog.EventContent;
import dev.tidings.internal.store.ProjectionLog.Registration;
import dev.tidings.saga.SagaStatus;
import dev.tidings.spi.store.Backlog;
import dev.tidings.spi.store.Backlog.Place;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Rules for backlogs: how much waits at each place, and for how long. */
interface BacklogsContract {

    StoreFixture fixture();

    private List<Backlog> backlogs() {
        return fixture().store().backlogs();
    }

    private Backlog only(Place place) {
        var found = backlogs().stream().filter(each -> each.place() == place).toList();
        assertThat(found).hasSize(1);
        return found.getFirst();
    }

    private UnhandledSteps steps() {
        return new UnhandledSteps(fixture());
    }

    @Test
    default void an_empty_store_has_no_backlog() {
        assertThat(backlogs()).isEmpty();
    }

    @Test
    default void published_messages_wait_in_the_outbox() throws Exception {
        publish(fixture(), "ada", "one", "two");
        publish(fixture(), "bob", "three");

        assertThat(only(Place.OUTBOX).count()).isEqualTo(3);
    }

    @Test
    default void the_age_of_a_backlog_grows() throws Exception {
        publish(fixture(), "ada", "one");
        var before = requireNonNull(only(Place.OUTBOX).oldest());

        eventually().until(() -> requireNonNull(only(Place.OUTBOX).oldest()).compareTo(before) > 0);
    }

    @Test
    default void retries_and_dead_letters_wait_by_queue() throws Exception {
        steps().store(message("comes back"), failure(LONG));
        steps().store(ofQueue("mails.queue", null, "comes back too"), failure(LONG));
        steps().die("first", "second");

        assertThat(backlogs())
                .extracting(Backlog::place, Backlog::name, Backlog::count)
                .containsExactlyInAnyOrder(
                        tuple(Place.RETRIES, QUEUE, 1L),
                        tuple(Place.RETRIES, "mails.queue", 1L),
                        tuple(Place.DEAD_LETTERS, QUEUE, 2L));
        assertThat(backlogs()).allSatisfy(each -> assertThat(each.oldest()).isGreaterThanOrEqualTo(Duration.ZERO));
    }

    @Test
    default void a_failed_message_has_waited_since_its_publish() throws Exception {
        var published = Instant.now().minus(Duration.ofHours(2));
        steps().store(message(key(published), "contract.happened", null, "comes back"), failure(LONG));

        assertThat(only(Place.RETRIES).oldest()).isBetween(Duration.ofMinutes(119), Duration.ofMinutes(150));
    }

    @Test
    default void events_wait_for_a_live_projection() throws Exception {
        var store = fixture().store();
        store.projectionLog().register(new Registration("orders", "orders", 1, true, false, Map.of()));
        store.projectionLog().register(new Registration("orders.v2", "orders", 1, false, false, Map.of()));
        assertThat(backlogs()).isEmpty();
        var event = new EventContent(
                "1", "urn:test", "order.placed", "x:1.0.0", Instant.now().minusSeconds(7200), "story", null, "{}");
        try (var connection = fixture().dataSource().getConnection()) {
            store.events()
                    .append(
                            connection,
                            new Append(null, StreamId.of("order", 1), ExpectedVersion.any(), List.of(event)));
        }

        var waiting = only(Place.PROJECTIONS);
        assertThat(waiting.name()).isEqualTo("orders");
        assertThat(waiting.oldest()).isBetween(Duration.ofMinutes(119), Duration.ofMinutes(150));
    }

    @Test
    default void sagas_wait_by_name_until_they_end() throws Exception {
        storeSaga(fixture(), "order", SagaStatus.RUNNING, null);
        storeSaga(fixture(), "order", SagaStatus.STUCK, null);
        storeSaga(fixture(), "order", SagaStatus.COMPLETED, null);
        storeSaga(fixture(), "trip", SagaStatus.RUNNING, Instant.now().minusSeconds(60));

        assertThat(backlogs())
                .extracting(Backlog::place, Backlog::name, Backlog::count)
                .containsExactlyInAnyOrder(
                        tuple(Place.ACTIVE_SAGAS, "order", 2L),
                        tuple(Place.STUCK_SAGAS, "order", 1L),
                        tuple(Place.ACTIVE_SAGAS, "trip", 1L),
                        tuple(Place.SAGAS, "trip", 1L));
    }
}
