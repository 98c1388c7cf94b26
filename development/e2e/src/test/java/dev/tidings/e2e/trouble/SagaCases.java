package dev.tidings.e2e.trouble;

import static dev.tidings.internal.trouble.TroubleKind.SAGAS_FAILING;
import static dev.tidings.internal.trouble.TroubleKind.SAGAS_OVERDUE;
import static dev.tidings.internal.trouble.TroubleKind.SAGAS_STUCK;
import static dev.tidings.internal.trouble.TroubleKind.SAGA_VERSION_MISSING;
import static dev.tidings.internal.trouble.TroubleKind.WAITS_OVERDUE;
import static java.util.Objects.requireNonNull;

import dev.tidings.Backoff;
import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.EventType;
import dev.tidings.ReplyType;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.e2e.trouble.Case.Remedy;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.saga.Outcome;
import dev.tidings.saga.Saga;
import dev.tidings.saga.SagaRequest;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/** Troubles of sagas. Their one command never gets an answer. */
final class SagaCases {

    @EventType("show.wanted")
    record Wanted(@Subject String show) {}

    @CommandType("seat.book")
    record BookSeat(@Subject String show) implements Command<Booked> {}

    @ReplyType("seat.booked")
    record Booked() {}

    @EventType("show.approved")
    record Approved(@Subject String show) {}

    record Booking(String show) {}

    private static final Duration AT_ONCE = Duration.ofMillis(100);

    private SagaCases() {}

    static Map<TroubleKind, Case> all() {
        return Map.of(
                SAGAS_STUCK,
                SagaCases::irreversibleStep,
                SAGAS_FAILING,
                SagaCases::compensationThrows,
                SAGAS_OVERDUE,
                SagaCases::nobodyRunsIt,
                SAGA_VERSION_MISSING,
                SagaCases::removedTooEarly,
                WAITS_OVERDUE,
                SagaCases::timeoutThrows);
    }

    private static Saga<Booking> show() {
        return Saga.named("show", 1, Booking.class)
                .startedBy(Wanted.class, Wanted::show, wanted -> new Booking(wanted.show()));
    }

    private static BookSeat seat(Booking booking) {
        return new BookSeat(booking.show());
    }

    private static Tidings begin(Ward ward, Saga<Booking> saga) throws Exception {
        var seats = Subscription.of("seats.queue")
                .retry(Backoff.fixed(Duration.ofHours(1)))
                .answer(BookSeat.class, (message, tx) -> {
                    throw new IllegalStateException("the box office is closed");
                });
        var tidings = ward.start(builder -> builder.saga(saga).subscribe(seats));
        ward.publish(new Wanted("Hamlet"));
        Faces.patiently().until(() -> tidings.sagas().find("show", "Hamlet") != null);
        return tidings;
    }

    private static Remedy request(Tidings tidings, SagaRequest request) {
        var sagas = tidings.sagas();
        return () -> sagas.request(requireNonNull(sagas.find("show", "Hamlet")).id(), request, "done by hand");
    }

    private static Remedy irreversibleStep(Ward ward) throws Exception {
        var saga = show().step(
                        "seat",
                        BookSeat.class,
                        SagaCases::seat,
                        step -> step.irreversible().timeout(AT_ONCE).retry(Backoff.none()));
        return request(begin(ward, saga), SagaRequest.SKIP);
    }

    private static Remedy compensationThrows(Ward ward) throws Exception {
        var saga = show().local("note", (state, tx) -> state, (state, tx) -> {
                    ward.mail.send();
                    return state;
                })
                .step(
                        "seat",
                        BookSeat.class,
                        SagaCases::seat,
                        step -> step.readOnly().timeout(Duration.ofHours(1)));
        ward.mail.fail(new IllegalStateException("the note cannot be deleted"));
        var tidings = begin(ward, saga);
        request(tidings, SagaRequest.CANCEL).apply();
        ward.change("update {schema}.saga set due_at = now() where failures >= 1");
        ward.change("update {schema}.saga set due_at = now() where failures >= 2");
        return () -> {
            ward.mail.work();
            ward.service().update("update {schema}.saga set due_at = now() where failures > 0");
        };
    }

    private static Remedy timeoutThrows(Ward ward) throws Exception {
        var isBroken = new AtomicBoolean(true);
        var saga = show().waitFor(
                        "review",
                        Booking::show,
                        wait -> wait.on(Approved.class, Approved::show, (state, approved) -> Outcome.proceed(state))
                                .timeout(AT_ONCE, state -> {
                                    if (isBroken.get()) throw new IllegalStateException("the calendar is missing");
                                    return Outcome.proceed(state);
                                }));
        var tidings = begin(ward, saga);
        ward.change("delete from {schema}.unhandled where attempts = ended");
        ward.change(
                "update {schema}.saga_wait set since = now() - interval '1 day', until = now() - interval '1 hour'");
        return () -> {
            isBroken.set(false);
            request(tidings, SagaRequest.RETRY).apply();
        };
    }

    private static Remedy removedTooEarly(Ward ward) throws Exception {
        var saga = show().sleep("rest", Duration.ofDays(1));
        ward.start(builder -> builder.saga(saga));
        ward.publish(new Wanted("Hamlet"));
        Faces.patiently().until(() -> ward.tidings().sagas().find("show", "Hamlet") != null);
        ward.restart(builder -> builder);
        return () -> ward.restart(builder -> builder.saga(saga));
    }

    private static Remedy nobodyRunsIt(Ward ward) throws Exception {
        var tidings = begin(
                ward,
                show().step(
                                "seat",
                                BookSeat.class,
                                SagaCases::seat,
                                step -> step.readOnly().timeout(Duration.ofHours(1))));
        tidings.stopConsuming();
        ward.change("update {schema}.saga set due_at = now() - interval '5 minutes'");
        return ward::restart;
    }
}
