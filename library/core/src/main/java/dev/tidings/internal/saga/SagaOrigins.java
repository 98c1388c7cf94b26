package dev.tidings.internal.saga;

import dev.tidings.Message;
import dev.tidings.Transaction;
import dev.tidings.internal.consumer.intake.ContentHash;
import dev.tidings.internal.personal.Fingerprints;
import dev.tidings.internal.store.SagaStore.Origin;
import dev.tidings.saga.SagaStatus;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.PersonalCipher;
import java.sql.SQLException;
import java.util.UUID;

/** Tells a repeated start from another one that has the same key. Thread-safe. */
record SagaOrigins(SagaDefinition<?> saga, Tenancy tenancy, SagaProcess.Parts parts) {

    Origin of(Message<?> start, Record firstState, Transaction tx) {
        var format = parts.format().in(tx::connection);
        var text = format.encodeData(firstState);
        var personal = new Fingerprints();
        if (text.contains(PersonalCipher.MARK)) {
            var unused = personal.during(() -> format.decodeData(text, saga.state()));
        }
        return new Origin(
                parts.contexts().of(start),
                tenancy.tenantIn(start.extensions()),
                ContentHash.inAnyOrder(ContentHash.of(saga.name(), text, personal)));
    }

    /**
     * Returns if nothing is lost by skipping an event whose key has a saga.
     *
     * @param id the id that its own saga would have
     * @throws InvalidMessageException otherwise
     */
    void requireRepeated(UUID id, String key, Origin origin, Message<?> start, Transaction tx) throws SQLException {
        var begun = parts.store().begun(tx.connection(), saga.name(), key, origin.tenant());
        if (begun == null) throw refusal("has begun with the id of this event for another tenant");
        var theirs = tenancy.tenantIn(parts.contexts().read(begun.id(), tx.connection()));
        // An earlier version has stored that saga without its tenant.
        if (!theirs.isEmpty() && !origin.tenant().isEmpty() && !theirs.equals(origin.tenant()))
            throw refusal("has begun with this key for another tenant");
        if (begun.id().equals(id)
                || start.id().equals(begun.eventId())
                || saga.keys().skipsRepeatedStarts()) return;
        if (begun.status() != SagaStatus.RUNNING && begun.status() != SagaStatus.COMPLETED)
            throw refusal("has failed with this key, and is " + begun.status());
        if (!ContentHash.mayBeEqual(begun.stateHash(), origin.stateHash()))
            throw refusal("has begun with this key and other data");
    }

    private InvalidMessageException refusal(String what) {
        return new InvalidMessageException(
                InvalidMessageException.Reason.INVALID_DATA,
                "saga " + saga.name() + " " + what
                        + ". To run it for this event too, let startedBy(…) give each attempt"
                        + " a key of its own, and replay. To ignore such events, add skipRepeatedStarts() to the saga");
    }
}
