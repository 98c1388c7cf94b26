package dev.tidings.operations.story;

import dev.tidings.operations.saga.SagaSummary;
import dev.tidings.operations.story.Story.Told;
import dev.tidings.postgres.internal.inspection.EventInspection.Stream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a search for any id, subject or key, over all services.
 *
 * @param letters the dead letters and retries with this number
 * @param streams the streams with this id or name
 * @param gaps where the search may have missed something
 * @param withoutHistory the services whose history is empty
 * @param crowds the correlation ids of the messages that the timeline leaves out, because they would hide the sought ones
 * @param isCut whether the id has more messages or sagas than one result holds
 */
public record Trace(
        Timeline timeline,
        List<Told<SagaSummary>> sagas,
        List<Told<Letter>> letters,
        List<Told<Stream>> streams,
        List<Told<Gap>> gaps,
        List<String> withoutHistory,
        List<String> crowds,
        boolean isCut) {

    /** A quick search reads so many rows of a table that has no index for the id. */
    public static final int WINDOW = 2_000;

    /** How far a search reads the tables that have no index for the id. */
    public enum Reach {
        /** Reads {@link #WINDOW} rows of each. */
        QUICK,
        /** Reads them whole, as far as the statement timeout allows. */
        FULL
    }

    /** A table that has no index for all kinds of ids. */
    public enum Table {
        OUTBOX,
        SCHEDULED,
        FAILED,
        SAGAS
    }

    /** @param hasTimedOut whether a full search gave up, so that only the quick one covers the table */
    public record Gap(Table table, boolean hasTimedOut) {}

    /**
     * A row of the failed messages.
     *
     * @param state {@code DEAD}, {@code RETRY}, {@code BEHIND} or {@code DISCARDED}
     * @param messageId null if the message cannot be read
     */
    public record Letter(
            long number,
            String state,
            String queue,
            @Nullable String type,
            @Nullable String messageId) {}

    public boolean isEmpty() {
        return timeline.messages().isEmpty() && sagas.isEmpty() && letters.isEmpty() && streams.isEmpty();
    }
}
