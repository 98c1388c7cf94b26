package dev.tidings.benchmarks.scenario.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.tidings.benchmarks.contender.BenchException;
import dev.tidings.benchmarks.scenario.DatabaseStage;
import dev.tidings.benchmarks.scenario.Stage;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;

/** Three services after a long incident, whose tables have so many rows together. */
record TroubledServices(int rows) {

    static final String SPREAD = "dead letters 18%, discarded 2%, retries 10%, history 20%, sagas and their log 20%,"
            + " events and streams 18%, scheduled 5%, outbox 2%, audit 5%; three services have 70%, 20% and 10% of each";

    static final List<String> SCHEMAS = List.of("orders", "payments", "shipping");

    /** The share of each schema in the rows. */
    private static final List<Integer> PERCENTS = List.of(70, 20, 10);

    private static final List<String> QUEUES = List.of("placed", "paid", "packed", "returned");

    /** The ids rise with their number, as those of Tidings do with time. */
    private static final String FUNCTIONS = """
            create function bench.id(kind int, n int) returns text language sql immutable as $$
                select '0194f1c2-000' || kind::text || '-7000-8000-' || lpad(to_hex(n), 12, '0') $$;
            create function bench.body(n int) returns bytea language sql stable as $$
                select convert_to('{"order": "order-' || n::text || '", "note": "' || repeat('x', 400) || '"}', 'UTF8') $$""";

    /** Returns the same as the function {@code bench.id}. */
    static String id(int kind, long number) {
        return "0194f1c2-000%d-7000-8000-%012x".formatted(kind, number);
    }

    /** Returns a hundredth of the rows of the largest service. */
    long unit() {
        return unit(0);
    }

    private long unit(int service) {
        return (long) rows * PERCENTS.get(service) / 10_000;
    }

    /** Creates the tables and their rows, with fresh statistics. */
    void insert(DatabaseStage database) throws IOException, SQLException, InterruptedException {
        database.execute(FUNCTIONS);
        for (var schema : SCHEMAS) database.migrate(schema);
        var inserts = new ArrayList<String>();
        for (var statement : statements())
            for (int i = 0; i < SCHEMAS.size(); i++)
                inserts.add(statement.replace("{schema}", SCHEMAS.get(i)).replace("{unit}", String.valueOf(unit(i))));
        sideBySide(database, inserts);
        var vacuums = new ArrayList<String>();
        for (var schema : SCHEMAS) vacuums.add("vacuum (analyze) " + database.text("""
                    select string_agg(oid::regclass::text, ', ') from pg_class
                     where relnamespace = '%s'::regnamespace and relkind in ('r', 'p') and not relispartition""".formatted(schema)));
        sideBySide(database, vacuums);
    }

    void declareQueues(Stage stage) throws IOException {
        for (var schema : SCHEMAS) for (var queue : QUEUES) stage.declare(schema + "." + queue);
    }

    /** The first paragraph of the file is a comment. */
    private static List<String> statements() throws IOException {
        try (var file = requireNonNull(TroubledServices.class.getResourceAsStream("troubled-service.sql"))) {
            var paragraphs = List.of(new String(file.readAllBytes(), UTF_8).split("\\R\\R", -1));
            return paragraphs.subList(1, paragraphs.size());
        }
    }

    private static void sideBySide(DatabaseStage database, List<String> statements) throws InterruptedException {
        var tasks = new ArrayList<Callable<String>>();
        for (var statement : statements)
            tasks.add(() -> {
                database.execute(statement);
                return statement;
            });
        try (var threads = Executors.newFixedThreadPool(SCHEMAS.size())) {
            for (var task : threads.invokeAll(tasks)) task.get();
        } catch (ExecutionException e) {
            throw new BenchException("The database did not take the rows: " + e.getCause());
        }
    }
}
