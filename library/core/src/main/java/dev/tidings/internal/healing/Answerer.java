package dev.tidings.internal.healing;

import dev.tidings.StoreException;
import dev.tidings.UnavailableException;
import dev.tidings.internal.archive.ArchiveKeeper;
import dev.tidings.internal.background.Chore;
import dev.tidings.internal.background.Housekeeper;
import dev.tidings.internal.broker.SideChannel;
import dev.tidings.internal.store.ArchiveRecords.Source;
import dev.tidings.internal.store.ArchiveRecords.View;
import dev.tidings.internal.text.LogText;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers the asks of all queues from the archive. Only one instance of a service listens, and only if it has published. */
final class Answerer implements Chore {

    private static final Logger log = LoggerFactory.getLogger("dev.tidings.Tidings");

    private static final Duration EVERY = Duration.ofSeconds(10);
    private static final Duration SOON = Duration.ofSeconds(1);

    /** The asks within this time share a view of the archive. */
    private static final Duration VIEW_LASTS = Duration.ofSeconds(3);

    /** Its asker has asked again by then. */
    private static final Duration ASK_LASTS = Duration.ofSeconds(10);

    private final ArchiveKeeper keeper;
    private final Inquiry.Parts parts;
    private final Environment environment;
    final Mailbox mailbox;
    private boolean hasAnnounced;

    Answerer(ArchiveKeeper keeper, Inquiry.Parts parts, Broker broker, Environment environment) {
        this.keeper = keeper;
        this.parts = parts;
        this.environment = environment;
        this.mailbox = new Mailbox(broker, Set.of(SideChannel.ASKS), "publisher", environment);
    }

    void addTo(Housekeeper housekeeper) {
        var wake = housekeeper.add("answers", this);
        mailbox.whenLetter(wake);
        keeper.whenReported(wake);
    }

    /** Returns the exchanges on which this instance may have to answer. */
    Set<String> answersOn() {
        var view = lastView();
        var names = mailbox.refusedExchanges();
        if (view != null) for (var each : view.types()) names.add(new Source(each.exchange(), each.queue()).again());
        return names;
    }

    private @Nullable View lastView() {
        var report = keeper.last();
        return report == null ? null : report.view();
    }

    @Override
    public Duration run() {
        var view = lastView();
        if (view == null || view.types().isEmpty()) {
            end();
            return EVERY;
        }
        if (!mailbox.open()) {
            hasAnnounced = false;
            return SOON;
        }
        if (!hasAnnounced) announce(view);
        try {
            for (var letter = mailbox.next(); letter != null; letter = mailbox.next()) answerAll(letter);
        } catch (UnavailableException e) { // other parts log the outage
            log.debug("ask not answered: {}", e.getMessage());
        }
        return EVERY;
    }

    /** The queues ask at once, so that a publisher which runs only for a moment can answer. */
    private void announce(View view) {
        hasAnnounced = true;
        view.readers().stream()
                .map(Source::again)
                .distinct()
                .forEach(exchange -> mailbox.send(exchange, SideChannel.TO_ALL, new byte[0]));
    }

    private void answerAll(Mailbox.Letter letter) {
        if (environment.nanoTime() - letter.at() > ASK_LASTS.toNanos()) return;
        Ask.Batch batch;
        try {
            batch = Ask.Batch.in(letter.body());
        } catch (IllegalArgumentException e) {
            log.debug("ask ignored: {}", e.getMessage());
            return;
        }
        for (var ask : batch.asks()) {
            if (!concerns(ask, lastView())) continue;
            var report = keeper.reportWithin(VIEW_LASTS);
            var view = report.view();
            if (view == null) return;
            var askedAt = view.now().plusNanos(letter.at() - report.at());
            var now = view.now().plusNanos(environment.nanoTime() - report.at());
            try {
                send(batch.asker(), new Inquiry(ask, view, askedAt, parts).answer(now));
            } catch (StoreException | DateTimeException | ArithmeticException e) {
                log.warn(
                        "ask not answered, queue={}: {}",
                        LogText.of(ask.source().queue()),
                        LogText.of(e));
            }
        }
    }

    private static boolean concerns(Ask ask, @Nullable View view) {
        return view != null
                && !ask.claims().isEmpty()
                && (ask.archive() == null || view.id().equals(ask.archive()))
                && view.types().stream().anyMatch(each -> each.isOf(ask.source()));
    }

    /** If the bodies are too large together, the first goes alone. If it is too large alone, it counts as gone. */
    private void send(String asker, Answer answer) {
        var exchange = answer.source().again();
        if (mailbox.send(exchange, asker, answer.bytes()) || answer.bodies().isEmpty()) return;
        var first = answer.bodies().getFirst();
        if (answer.bodies().size() > 1
                && mailbox.send(exchange, asker, answer.with(List.of(first)).bytes())) return;
        var gone = new Answer.Body(first.id(), first.routingKey(), null);
        mailbox.send(exchange, asker, answer.with(List.of(gone)).bytes());
    }

    @Override
    public Duration longestPause() {
        return EVERY;
    }

    @Override
    public void end() {
        mailbox.close();
        hasAnnounced = false;
    }
}
