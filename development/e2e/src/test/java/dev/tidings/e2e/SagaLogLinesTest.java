package dev.tidings.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.LoggerFactory;

/** The log of sagas whose messages share transactions. */
class SagaLogLinesTest {

    private static final Logger SAGAS = (Logger) LoggerFactory.getLogger(Saga.class);
    private static final int SHOWS = 50;

    @RegisterExtension
    final Applications applications = new Applications();

    private final Lines lines = new Lines();
    private final CompletableFuture<Boolean> startsWait = new CompletableFuture<>();
    private final CompletableFuture<Boolean> repliesWait = new CompletableFuture<>();

    @BeforeEach
    void listen() {
        lines.setContext(SAGAS.getLoggerContext());
        lines.start();
        SAGAS.setLevel(Level.INFO);
        SAGAS.addAppender(lines);
    }

    @AfterEach
    void leave() {
        SAGAS.detachAppender(lines);
        SAGAS.setLevel(null);
    }

    @Test
    void a_batch_that_rolls_back_logs_no_start_and_no_step() {
        var tidings = applications.start(application -> application
                .store(InMemoryStore.create())
                .saga(saga())
                .subscribe(Subscription.of("seats.queue").answer(BookSeat.class, (message, tx) -> new Booked())));

        tidings.publisher()
                .publishAll(IntStream.range(0, SHOWS)
                        .mapToObj(number -> new Wanted("show" + number))
                        .toList());
        await().until(() -> applications.broker().unsettled("saga.show") == SHOWS);
        startsWait.complete(true);
        await().until(() -> applications.broker().unsettled("saga.show.1.replies") == SHOWS - 5);
        repliesWait.complete(true);
        await().until(() -> applications.broker().unsettled("saga.show.1.replies") == 0);

        assertThat(lines.with("began with")).hasSize(SHOWS - 5);
        assertThat(lines.with("is COMPLETED"))
                .hasSize(SHOWS - 10)
                .allSatisfy(line -> assertThat(line.getMDCPropertyMap()).containsKeys("messageId", "correlationId"));
    }

    /** Five shows fail at their start, and five at their reply. */
    private Saga<Booking> saga() {
        return Saga.named("show", 1, Booking.class)
                .startedBy(Wanted.class, Wanted::show, wanted -> new Booking(after(startsWait, wanted.show(), "3")))
                .step(
                        "seat",
                        BookSeat.class,
                        s -> new BookSeat(s.show()),
                        step -> step.readOnly()
                                .timeout(Duration.ofDays(1))
                                .onReply(
                                        (s, reply) -> Outcome.proceed(new Booking(after(repliesWait, s.show(), "7")))));
    }

    private static String after(CompletableFuture<Boolean> allWait, String show, String failing) {
        allWait.join();
        if (show.endsWith(failing)) throw new IllegalStateException("broken");
        return show;
    }

    private static final class Lines extends AppenderBase<ILoggingEvent> {

        private final List<ILoggingEvent> all = new CopyOnWriteArrayList<>();

        @Override
        protected void append(ILoggingEvent line) {
            line.prepareForDeferredProcessing();
            all.add(line);
        }

        List<ILoggingEvent> with(String text) {
            return all.stream()
                    .filter(line -> line.getFormattedMessage().contains(text))
                    .toList();
        }
    }
}
