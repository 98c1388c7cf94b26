package dev.tidings.operations.failed;

import dev.tidings.MessageProperties;
import dev.tidings.deadletter.DeadLetter;
import dev.tidings.deadletter.WaitingMessage;
import dev.tidings.operations.Service;
import dev.tidings.postgres.internal.inbox.UnhandledColumns;
import java.nio.ByteBuffer;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One dead letter, or the record of a discarded one.
 *
 * @param version rises with each replay and each attempt. An action names the version that the person has seen
 */
public record Letter(DeadLetter facts, long version) {

    /** Both columns only rise, and a row leaves the state DEAD and returns to it only if one of them does. */
    static final String VERSION = "claim + replays";

    private static final String WHERE = " from {schema}.unhandled where id = ? and state in ('DEAD', 'DISCARDED')";

    private static final String FIND = "select " + UnhandledColumns.ALL + ", " + VERSION + " as version" + WHERE;

    /** substring reads only the first chunks of a large value, and octet_length none. */
    private static final String CONTENT =
            "select " + UnhandledColumns.ALL + ", " + VERSION + """
         as version, properties, left(stack, %1$s) as stack,
        substring(body from 1 for %1$s) as body, octet_length(body) as body_size,
        substring(edited_body from 1 for %1$s) as edited, octet_length(edited_body) as edited_size
        """.formatted(BodyPreview.LONGEST) + WHERE;

    private static final String SLICE = "select substring({column} from ? for ?)" + WHERE + " and " + VERSION + " = ?";
    private static final int SLICE_BYTES = 1 << 20;

    private static final String BEHIND = """
          from {schema}.unhandled, (select publisher, stamp, id from {schema}.unhandled where id = ?) letter (source_of, stamp_of, id_of)
         where state = 'BEHIND' and queue = ? and subject = ? and (stamp, id) > (stamp_of, id_of)
           and (source_of = '' or publisher in ('', source_of))
         order by queue, subject, publisher, stamp, id limit ?""";
    private static final int BEHIND_LISTED = 10;

    /**
     * A letter with the parts that only a reader of bodies may see.
     *
     * @param edited the body that a person has put in place of the original
     */
    public record Content(
            Letter letter,
            MessageProperties properties,
            @Nullable String stack,
            BodyPreview body,
            @Nullable BodyPreview edited) {

        /** Returns the body that the handler gets. */
        public BodyPreview current() {
            return edited == null ? body : edited;
        }

        /** Returns the headers as text, sorted by name. */
        public SortedMap<String, String> headers() {
            var headers = new TreeMap<String, String>();
            properties.headers().forEach((name, value) -> headers.put(name, text(value)));
            return headers;
        }

        private static String text(Object value) {
            return value instanceof byte[] bytes
                    ? "base64 " + Base64.getEncoder().encodeToString(bytes)
                    : value.toString();
        }
    }

    /**
     * The messages of the same subject that wait for a letter.
     *
     * @param count stops at 10,000
     */
    public record Behind(List<WaitingMessage> first, long count) {}

    public static boolean exists(Service service, long id) throws SQLException {
        return find(service, id).isPresent();
    }

    public static Optional<Letter> find(Service service, long id) throws SQLException {
        return service.query(FIND, Letter::letter, id).stream().findFirst();
    }

    /** Reads the letter with at most {@link BodyPreview#LONGEST} bytes of each body. */
    public static Optional<Content> withContent(Service service, long id) throws SQLException {
        return service.query(CONTENT, Letter::content, id).stream().findFirst();
    }

    private static Letter letter(ResultSet row) throws SQLException {
        return new Letter(UnhandledColumns.letter(row), row.getLong("version"));
    }

    private static Content content(ResultSet row) throws SQLException {
        var properties = StoredHeaders.read(row.getString("properties"));
        var edited = row.getBytes("edited");
        return new Content(
                letter(row),
                properties,
                row.getString("stack"),
                new BodyPreview(row.getBytes("body"), row.getLong("body_size"), properties),
                edited == null ? null : new BodyPreview(edited, row.getLong("edited_size"), properties));
    }

    public Behind behind(Service service) throws SQLException {
        if (!facts.blocks() || facts.discarded() != null) return new Behind(List.of(), 0);
        var queue = facts.message().queue();
        var subject = facts.message().subject();
        var count = "select count(*) from (select " + BEHIND + ") waiting";
        return new Behind(
                service.query(
                        "select " + UnhandledColumns.ALL + BEHIND,
                        UnhandledColumns::waiting,
                        facts.id(),
                        queue,
                        subject,
                        BEHIND_LISTED),
                service.query(count, row -> row.getLong(1), facts.id(), queue, subject, Rows.COUNTED)
                        .getFirst());
    }

    /**
     * Reads a whole body in slices, because the driver needs a multiple of a value's size.
     *
     * @param size as the preview of this version tells it
     * @return empty if the letter has changed meanwhile
     */
    public Optional<byte[]> wholeBody(Service service, boolean isEdited, int size) throws SQLException {
        var sql = SLICE.replace("{column}", isEdited ? "edited_body" : "body");
        var body = ByteBuffer.allocate(size);
        while (body.hasRemaining()) {
            var slice =
                    service.query(sql, row -> row.getBytes(1), body.position() + 1, SLICE_BYTES, facts.id(), version);
            if (slice.isEmpty() || slice.getFirst().length == 0) return Optional.empty();
            body.put(slice.getFirst());
        }
        return Optional.of(body.array());
    }
}
