package dev.tidings.postgres.internal.schema;

import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.PostgresStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The definitions in a migrated schema, as one SQL file for each subject. */
final class SchemaReference {

    private static final Path DEFINITIONS = Path.of("src/test/resources/schema-definitions.sql");
    private static final Pattern COMMENT = Pattern.compile("\\{comment ([^}]+)}");
    private static final Pattern LIST = Pattern.compile("(?m)^\\{wrap}(.*)$");
    private static final int WIDTH = 120;
    private static final String NOTICE =
            "-- Generated for reading, from a migrated database. Do not run or edit it: see docs/reference/tables.md.\n";

    /** @param names matches the start of its objects' names */
    private record Subject(String file, String title, String names) {}

    /** The first match wins. */
    private static final List<Subject> SUBJECTS = List.of(
            new Subject("outbox", "The outbox, and the lanes of its relays.", "outbox"),
            new Subject("inbox", "The inbox, which detects duplicates.", "inbox"),
            new Subject("archive", "The archive of sent messages, from which queues heal.", "archive"),
            new Subject("schedule", "Scheduled and recurring messages.", "scheduled|recurrence"),
            new Subject(
                    "retries",
                    "Retries, dead letters, pauses and the order of queues.",
                    "unhandled|queue_|(try_)?lock_subject|subscription"),
            new Subject("sagas", "Sagas and their participants.", "saga"),
            new Subject("projections", "Projections of the event store.", "event_(project|definition|parked|backlogs)"),
            new Subject("events", "The event store.", "event"),
            new Subject("personal-data", "The keys of personal data.", "personal"),
            new Subject(
                    "services",
                    "The queues, types and sagas that services declare, their instances and their trends.",
                    "service|announcement"),
            new Subject(
                    "operations",
                    "Troubles, the history of messages, bulk jobs and the audit trail.",
                    "operat|message_history|instance_trouble|troubles|backlogs"),
            new Subject("store", "Functions for the whole schema.", "store|work_due"));

    private SchemaReference() {}

    /** Returns the text of each file by its name. It calls the schema {@code tidings}. */
    static Map<String, String> of(Connection connection, String schema) throws SQLException, IOException {
        var comments = new MigrationComments(Migrations.script(schema));
        var files = new TreeMap<String, String>();
        connection.setAutoCommit(false);
        try (var statement = connection.createStatement()) {
            statement.execute("set local timezone to 'UTC'; set local search_path to " + schema);
            var rows = statement.executeQuery(Files.readString(DEFINITIONS));
            while (rows.next()) {
                var subject = subjectOf(rows.getString("parent"));
                var definition = rows.getString("definition")
                        .replaceAll("\\b" + schema + "\\.", "")
                        .replaceAll("\\b" + schema + "\\b", PostgresStore.DEFAULT_SCHEMA);
                files.putIfAbsent(subject.file() + ".sql", "-- " + subject.title() + "\n" + NOTICE);
                files.merge(subject.file() + ".sql", "\n" + readable(definition, comments) + "\n", String::concat);
            }
        } finally {
            connection.rollback();
        }
        return files;
    }

    private static Subject subjectOf(String name) {
        return SUBJECTS.stream()
                .filter(subject -> name.matches("(" + subject.names() + ").*"))
                .findFirst()
                .orElseThrow(() -> new AssertionError(name + " has no subject. Add it to SchemaReference.SUBJECTS."));
    }

    private static String readable(String definition, MigrationComments comments) {
        var commented = COMMENT.matcher(definition.replace("timestamp with time zone", "timestamptz"))
                .replaceAll(place -> Matcher.quoteReplacement(comments.above(place.group(1))));
        return LIST.matcher(commented).replaceAll(list -> Matcher.quoteReplacement(wrapped(list.group(1))));
    }

    private static String wrapped(String line) {
        var text = new StringBuilder();
        for (var item : line.split("(?<=,)(?= )|(?<=\\S)(?= (set|WHERE) )", -1)) {
            boolean fits = text.length() - text.lastIndexOf("\n") + item.length() <= WIDTH;
            text.append(fits || text.isEmpty() ? "" : "\n       ").append(item);
        }
        return text.toString();
    }
}
