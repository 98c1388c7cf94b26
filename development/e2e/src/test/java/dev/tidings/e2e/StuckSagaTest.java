package dev.tidings.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.tidings.Backoff;
import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.ReplyType;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.e2e.Show.BookSeat;
import dev.tidings.e2e.Show.Booked;
import dev.tidings.e2e.Show.Booking;
import dev.tidings.e2e.Show.Wanted;
import dev.tidings.saga.Outcome;
import dev.tidings.saga.Saga;
import dev.tidings.testkit.memory.InMemoryStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.LoggerFactory;

/** A stuck saga logs a warning. */
class StuckSagaTest {

    private static final Logger SAGAS = (Logger) LoggerFactory.getLogger(Saga.class);

    @RegisterExtension
    final Applications applications = new Applications();

    private final InMemoryStore store = InMemoryStore.create();
    private final Warnings warnings = new Warnings();

    @BeforeEach
    void listen() {
        warnings.setContext(SAGAS.getLoggerContext());
        warnings.start();
        SAGAS.addAppender(warnings);
    }

    @AfterEach
    void leave() {
        SAGAS.detachAppender(warnings);
    }

    @CommandType("seat.free")
    record FreeSeat(@Subject String show) implements Command<Kept> {}

    @ReplyType("seat.kept")
    record Kept() {}

    @CommandType("seat.pay")
    record Pay(@Subject String show) implements Command<Refused> {}

    @ReplyType("seat.refused")
    record Refused() {}

    @Test
    void a_refused_compensation_logs_a_warning_with_the_remedy() {
        start(
                Show.begun()
                        .step(
                                "seat",
                                BookSeat.class,
                                s -> new BookSeat(s.show()),
                                step -> step.compensation(
                                        FreeSeat.class,
                                        s -> new FreeSeat(s.show()),
                                        undo -> undo.onReply((s, reply) -> Outcome.fail(s, "no seat is taken back"))))
                        .step(
                                "money",
                                Pay.class,
                                s -> new Pay(s.show()),
                                step -> step.readOnly().onReply((s, reply) -> Outcome.fail(s, "no money"))),
                Subscription.of("seats.queue")
                        .answer(BookSeat.class, (message, tx) -> new Booked())
                        .answer(FreeSeat.class, (message, tx) -> new Kept())
                        .answer(Pay.class, (message, tx) -> new Refused()));

        await().until(() -> !warnings.lines.isEmpty());

        assertThat(warnings.lines)
                .singleElement()
                .asString()
                .matches("saga show version 1 \\S+ key=Hamlet is STUCK after seat\\.kept .*")
                .contains("no seat is taken back", "tidings saga show");
    }

    @Test
    void an_unanswered_last_attempt_logs_a_warning() {
        start(
                Show.begun()
                        .step(
                                "seat",
                                BookSeat.class,
                                s -> new BookSeat(s.show()),
                                step -> step.irreversible()
                                        .timeout(Duration.ofMillis(100))
                                        .retry(Backoff.none())),
                Subscription.of("seats.queue").retry(Backoff.none()).answer(BookSeat.class, (message, tx) -> {
                    throw new IllegalStateException("the box office is closed");
                }));

        await().until(() -> !warnings.lines.isEmpty());

        assertThat(warnings.lines.getFirst()).contains("key=Hamlet is STUCK after", "no answer");
    }

    private void start(Saga<Booking> saga, Subscription seats) {
        applications
                .start(application ->
                        application.store(store).types(Wanted.class).saga(saga).subscribe(seats))
                .inTransaction(tx -> tx.publish(new Wanted("Hamlet")));
    }

    private static final class Warnings extends AppenderBase<ILoggingEvent> {

        private final List<String> lines = new CopyOnWriteArrayList<>();

        @Override
        protected void append(ILoggingEvent line) {
            if (line.getLevel().isGreaterOrEqual(Level.WARN)) lines.add(line.getFormattedMessage());
        }
    }
}
