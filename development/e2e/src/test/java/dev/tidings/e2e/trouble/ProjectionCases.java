package dev.tidings.e2e.trouble;

import static dev.tidings.internal.trouble.TroubleKind.APPEND_OPEN;
import static dev.tidings.internal.trouble.TroubleKind.PROJECTION_BEHIND;
import static dev.tidings.internal.trouble.TroubleKind.PROJECTION_PARKED;
import static dev.tidings.internal.trouble.TroubleKind.PROJECTION_STOPPED;

import dev.tidings.Backoff;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.e2e.trouble.Case.Remedy;
import dev.tidings.e2e.trouble.Mail.UserCreated;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.StreamId;
import dev.tidings.internal.trouble.TroubleKind;
import java.util.List;
import java.util.Map;

/** Troubles of read models. */
final class ProjectionCases {

    private static final String NAME = "users";
    private static final StreamId ADA = StreamId.of("user", "ada");
    private static final String AGE_EVENTS = "update {schema}.event set time = now() - interval '5 minutes'";

    private ProjectionCases() {}

    static Map<TroubleKind, Case> all() {
        return Map.of(
                PROJECTION_PARKED, ProjectionCases::handlerThrows,
                PROJECTION_BEHIND, ProjectionCases::handlerHangs,
                PROJECTION_STOPPED, ProjectionCases::nobodyRunsIt,
                APPEND_OPEN, ProjectionCases::transactionStaysOpen);
    }

    private static Tidings start(Ward ward) throws Exception {
        return ward.start(builder -> builder.project(
                Projection.named(NAME).retry(Backoff.none()).on(UserCreated.class, (event, tx) -> ward.mail.send())));
    }

    private static void append(Tidings tidings, Transaction tx, StreamId stream) {
        tidings.events().append(tx, stream, ExpectedVersion.any(), List.of(new UserCreated(stream.id())));
    }

    private static Remedy handlerThrows(Ward ward) throws Exception {
        var tidings = start(ward);
        ward.mail.fail(new IllegalStateException("no such column"));
        tidings.inTransaction(tx -> append(tidings, tx, ADA));
        return () -> {
            ward.mail.work();
            tidings.events().projections().retry(NAME, ADA);
        };
    }

    private static Remedy handlerHangs(Ward ward) throws Exception {
        var tidings = start(ward);
        ward.mail.hang();
        tidings.inTransaction(tx -> append(tidings, tx, ADA));
        ward.change(AGE_EVENTS);
        return ward.mail::work;
    }

    private static Remedy nobodyRunsIt(Ward ward) throws Exception {
        start(ward).stopConsuming();
        ward.change(
                "update {schema}.event_projector set expires_at = now() - interval '5 minutes' where expires_at < now()");
        return ward::restart;
    }

    private static Remedy transactionStaysOpen(Ward ward) throws Exception {
        var tidings = start(ward);
        var connection = ward.closeLater(ward.servers().forPeople().getConnection());
        connection.setAutoCommit(false);
        append(tidings, tidings.join(connection), ADA);
        tidings.inTransaction(tx -> append(tidings, tx, StreamId.of("user", "bob")));
        ward.change(AGE_EVENTS);
        return connection::commit;
    }
}
