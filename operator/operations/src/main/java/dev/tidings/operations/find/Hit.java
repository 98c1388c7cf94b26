package dev.tidings.operations.find;

import static java.util.Objects.requireNonNullElse;

import dev.tidings.internal.text.OrderKey;
import dev.tidings.operations.text.StorableText;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A thing that has the sought text. A part that it lacks is null.
 *
 * @param number of a failed message
 * @param subject of a message; the key of a saga; the id of a stream
 * @param type of a message or a stream; the name of a saga
 * @param at the last failure of a failed message, the last change of a saga, or the time of another message
 */
public record Hit(
        String service,
        Place place,
        @Nullable Long number,
        @Nullable String id,
        @Nullable String subject,
        @Nullable String type,
        @Nullable String queue,
        @Nullable String state,
        @Nullable Instant at,
        @Nullable String error,
        Match match) {

    /** The names of {@link Place#columns()}. */
    static final String COLUMNS = "number, id, correlation_id, subject, type, queue, state, at, error";

    /** A part of a row. Each has the name of its column. */
    public enum Field {
        NUMBER,
        ID,
        CORRELATION_ID,
        SUBJECT,
        TYPE,
        QUEUE,
        ERROR,
        BODY,
        EDITED_BODY,
        HEADERS,
        STACK_TRACE,
        SAGA_STATE;

        String column() {
            return name().toLowerCase(Locale.ROOT);
        }

        boolean isId() {
            return compareTo(SUBJECT) <= 0;
        }

        boolean isBytes() {
            return this == BODY || this == EDITED_BODY;
        }
    }

    /**
     * @param excerpt the text with its surroundings
     * @param isWhole whether the field is an id, and equals the text. The excerpt is then its exact value
     */
    public record Match(Field field, String excerpt, boolean isWhole) {}

    /**
     * Returns null if the row does not have the text.
     *
     * @param contents the row's further columns, which only readers may search
     */
    static @Nullable Hit of(String service, Place place, ResultSet row, SearchText text, List<Field> contents)
            throws SQLException {
        var digits = row.getString("number");
        var number = digits == null ? null : Long.valueOf(digits);
        var match = number != null && number.equals(text.number())
                ? new Match(Field.NUMBER, "#" + number, true)
                : match(row, text, contents);
        if (match == null) return null;
        var at = row.getObject("at", OffsetDateTime.class);
        var error = row.getString("error");
        return new Hit(
                service,
                place,
                number,
                row.getString("id"),
                OrderKey.realSubject(row.getString("subject")),
                row.getString("type"),
                row.getString("queue"),
                row.getString("state"),
                at == null ? null : at.toInstant(),
                error == null || error.isEmpty() ? null : StorableText.cut(error, 300),
                match);
    }

    private static @Nullable Match match(ResultSet row, SearchText text, List<Field> contents) throws SQLException {
        var fields = new ArrayList<>(List.of(Field.ID, Field.CORRELATION_ID, Field.SUBJECT));
        for (var field : fields) {
            var value = row.getString(field.column());
            if (value != null && text.isWhole(value)) return new Match(field, value, true);
        }
        fields.addAll(List.of(Field.TYPE, Field.QUEUE, Field.ERROR));
        fields.addAll(contents);
        for (var field : fields) {
            var value = row.getObject(field.column());
            if (value == null) continue;
            var excerpt = text.excerpt(value instanceof byte[] body ? SearchText.decoded(body) : value.toString());
            if (excerpt != null) return new Match(field, excerpt, false);
        }
        return null;
    }

    /** Returns a value that is equal for two hits of one thing. The history has many rows for a message, in several services. */
    List<@Nullable Object> identity() {
        return switch (place) {
            case HISTORY -> Arrays.asList(place, id);
            case TYPES -> Arrays.asList(place, type);
            case QUEUES, FAILED, OUTBOX, SCHEDULED, SAGAS, STREAMS, ARCHIVE ->
                Arrays.asList(place, service, number, id, queue);
        };
    }

    /** Returns whether it is a dead letter or a discarded message. These have a page of their own. */
    public boolean isLetter() {
        return "DEAD".equals(state) || "DISCARDED".equals(state);
    }

    public String name() {
        return place == Place.QUEUES && queue != null ? queue : requireNonNullElse(type, "unknown type");
    }

    /** Returns its kind and state in words, such as {@code dead letter}. */
    public String condition() {
        return switch (place) {
            case FAILED ->
                switch (String.valueOf(state)) {
                    case "DEAD" -> "dead letter";
                    case "DISCARDED" -> "discarded";
                    case "BEHIND" -> "behind an earlier message";
                    default -> "waits for a retry";
                };
            case OUTBOX -> "in the outbox";
            case SCHEDULED -> "scheduled";
            case SAGAS -> String.valueOf(state).toLowerCase(Locale.ROOT) + " saga";
            case HISTORY -> "in the history";
            case ARCHIVE -> "in the archive";
            case STREAMS -> "stream";
            case QUEUES -> "queue";
            case TYPES -> "type";
        };
    }

    /** Returns the field that has the text in words, such as {@code edited body}. */
    public String foundIn() {
        if (place == Place.SAGAS && match.field() == Field.SUBJECT) return "key";
        if (place == Place.SAGAS && match.field() == Field.TYPE) return "name";
        return place == Place.STREAMS ? "id" : match.field().column().replace('_', ' ');
    }
}
