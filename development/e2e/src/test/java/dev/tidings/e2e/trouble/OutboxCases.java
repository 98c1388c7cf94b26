package dev.tidings.e2e.trouble;

import static dev.tidings.internal.trouble.TroubleKind.OUTBOX_OLD;
import static dev.tidings.internal.trouble.TroubleKind.ROWS_GIVEN_UP;
import static dev.tidings.internal.trouble.TroubleKind.ROWS_HELD;
import static dev.tidings.internal.trouble.TroubleKind.SCHEDULE_OVERDUE;
import static dev.tidings.internal.trouble.TroubleKind.TICK_FAILS;
import static dev.tidings.internal.trouble.TroubleKind.TICK_OVERDUE;

import dev.tidings.Recurring;
import dev.tidings.Subscription;
import dev.tidings.e2e.trouble.Case.Remedy;
import dev.tidings.e2e.trouble.Mail.UserCreated;
import dev.tidings.e2e.trouble.SagaCases.BookSeat;
import dev.tidings.e2e.trouble.SagaCases.Booked;
import dev.tidings.internal.trouble.TroubleKind;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/** Troubles of messages that have not left. */
final class OutboxCases {

    private static final String TRY_HELD_ROWS_NOW =
            "update {schema}.outbox set held_until = now() where held_until is not null";

    private OutboxCases() {}

    static Map<TroubleKind, Case> all() {
        return Map.of(
                ROWS_HELD, OutboxCases::commandWithoutQueue,
                OUTBOX_OLD, OutboxCases::oldRow,
                ROWS_GIVEN_UP, OutboxCases::replyWithoutQueue,
                SCHEDULE_OVERDUE, OutboxCases::outboxRefusesDueMessage,
                TICK_FAILS, OutboxCases::tickThrows,
                TICK_OVERDUE, OutboxCases::nobodyTicks);
    }

    private static Remedy commandWithoutQueue(Ward ward) throws Exception {
        ward.start(builder -> builder.types(BookSeat.class));
        ward.publish(new BookSeat("Hamlet"));
        return () -> {
            ward.restart(builder -> builder.subscribe(
                    Subscription.of("seats.queue").answer(BookSeat.class, (message, tx) -> new Booked())));
            ward.service().update(TRY_HELD_ROWS_NOW);
        };
    }

    private static Remedy oldRow(Ward ward) throws Exception {
        var remedy = commandWithoutQueue(ward);
        ward.change("update {schema}.outbox set created_at = now() - interval '5 minutes'");
        return remedy;
    }

    /** A row for the default exchange is a reply. The relay gives it up after a day. */
    private static Remedy replyWithoutQueue(Ward ward) throws Exception {
        commandWithoutQueue(ward);
        ward.change("""
            update {schema}.outbox set exchange = '', routing_key = 'saga.gone.1.replies',
                   created_at = now() - interval '2 days'
             where held_until is not null""");
        return () -> ward.change("delete from {schema}.outbox where given_up_at is not null");
    }

    private static Remedy outboxRefusesDueMessage(Ward ward) throws Exception {
        ward.start().inTransaction(tx -> tx.schedule(Duration.ofHours(1), new UserCreated("ada")));
        ward.service().update("alter table {schema}.outbox add constraint full_up check (false) not valid");
        ward.change("update {schema}.scheduled set due_at = now() - interval '5 minutes'");
        return () -> {
            ward.service().update("alter table {schema}.outbox drop constraint full_up");
            ward.restart();
        };
    }

    private static Remedy tickThrows(Ward ward) throws Exception {
        var fails = new AtomicBoolean();
        ward.start(builder ->
                builder.recurring(Recurring.of("report", "*/5 * * * * *", ZoneOffset.UTC, UserCreated.class, tick -> {
                    if (fails.get()) throw new IllegalStateException("no calendar");
                    return new UserCreated("ada");
                })));
        fails.set(true);
        return () -> {
            fails.set(false);
            ward.restart();
        };
    }

    private static Remedy nobodyTicks(Ward ward) throws Exception {
        ward.start(builder -> builder.recurring(Recurring.of(
                "report", "0 0 0 29 2 *", ZoneOffset.UTC, UserCreated.class, tick -> new UserCreated("ada"))));
        ward.tidings().stopConsuming();
        ward.change(
                "update {schema}.recurrence set last_tick = now() - interval '2 hours', next_tick = now() - interval '1 hour'");
        return ward::restart;
    }
}
