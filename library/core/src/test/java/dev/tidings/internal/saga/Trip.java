package dev.tidings.internal.saga;

import dev.tidings.Backoff;
import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.EventType;
import dev.tidings.ReplyType;
import dev.tidings.Subject;
import dev.tidings.saga.Compensation;
import dev.tidings.saga.Outcome;
import dev.tidings.saga.Saga;
import dev.tidings.saga.Step;
import dev.tidings.saga.Steps;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/** A saga with three steps at three participants. Each step can be refused and undone. */
final class Trip {

    private Trip() {}

    @EventType("trip.wanted")
    record Wanted(@Subject String trip) {}

    @EventType("trip.booked")
    record Booked(@Subject String trip) {}

    @EventType("trip.dropped")
    record Dropped(@Subject String trip, String reason) {}

    /** The answer of each participant. */
    sealed interface Answer {}

    @ReplyType("trip.yes")
    record Yes() implements Answer {}

    @ReplyType("trip.no")
    record No() implements Answer {}

    @CommandType("train.book")
    record BookTrain(@Subject String trip) implements Command<Answer> {}

    @CommandType("train.cancel")
    record CancelTrain(@Subject String trip) implements Command<Answer> {}

    @CommandType("hotel.book")
    record BookHotel(@Subject String trip) implements Command<Answer> {}

    @CommandType("hotel.cancel")
    record CancelHotel(@Subject String trip) implements Command<Answer> {}

    @CommandType("guide.book")
    record BookGuide(@Subject String trip) implements Command<Answer> {}

    @CommandType("guide.cancel")
    record CancelGuide(@Subject String trip) implements Command<Answer> {}

    /** @param booked the steps whose confirmations the saga has read */
    record State(String trip, Set<String> booked) {

        State(String trip) {
            this(trip, Set.of());
        }

        State with(String step) {
            var more = new HashSet<>(booked);
            more.add(step);
            return new State(trip, more);
        }

        /** A participant finds its booking only by what its reply has said. */
        String referenceOf(String step) {
            return booked.contains(step) ? trip : "";
        }

        static State of(Wanted wanted) {
            return new State(wanted.trip());
        }
    }

    static Saga<State> begun() {
        return Saga.named("trip", 1, State.class)
                .startedBy(Wanted.class, Wanted::trip, State::of)
                .completedBy(Booked.class, s -> new Booked(s.trip()))
                .compensatedBy(Dropped.class, (s, reason) -> new Dropped(s.trip(), reason));
    }

    /** @param attempts of each command */
    static <T extends Steps<State, T>> T train(T steps, int attempts) {
        return steps.step(
                "train",
                BookTrain.class,
                s -> new BookTrain(s.trip()),
                step -> patient(step, "train", attempts)
                        .compensation(
                                CancelTrain.class,
                                s -> new CancelTrain(s.referenceOf("train")),
                                undo -> patient(undo, attempts)));
    }

    static <T extends Steps<State, T>> T hotel(T steps, int attempts) {
        return steps.step(
                "hotel",
                BookHotel.class,
                s -> new BookHotel(s.trip()),
                step -> patient(step, "hotel", attempts)
                        .compensation(
                                CancelHotel.class,
                                s -> new CancelHotel(s.referenceOf("hotel")),
                                undo -> patient(undo, attempts)));
    }

    static <T extends Steps<State, T>> T guide(T steps, int attempts) {
        return steps.step(
                "guide",
                BookGuide.class,
                s -> new BookGuide(s.trip()),
                step -> patient(step, "guide", attempts)
                        .compensation(
                                CancelGuide.class,
                                s -> new CancelGuide(s.referenceOf("guide")),
                                undo -> patient(undo, attempts)));
    }

    static Saga<State> oneAfterTheOther(int attempts) {
        return guide(hotel(train(begun(), attempts), attempts), attempts);
    }

    static Saga<State> backwards(int attempts) {
        return train(hotel(guide(begun(), attempts), attempts), attempts);
    }

    static Saga<State> allAtOnce(int attempts) {
        return begun().parallel(all -> guide(hotel(train(all, attempts), attempts), attempts));
    }

    private static Step<State, Answer> patient(Step<State, Answer> step, String name, int attempts) {
        return step.timeout(Duration.ofSeconds(10))
                .retry(Backoff.fixed(Duration.ofSeconds(1)).attempts(attempts))
                .onReply((s, reply) -> switch (reply) {
                    case Yes() -> Outcome.proceed(s.with(name));
                    case No() -> Outcome.fail(s, "full");
                });
    }

    private static Compensation<State, Answer> patient(Compensation<State, Answer> undo, int attempts) {
        return undo.onReply((s, reply) -> Outcome.proceed(s))
                .timeout(Duration.ofSeconds(10))
                .retry(Backoff.fixed(Duration.ofSeconds(1)).attempts(attempts));
    }
}
