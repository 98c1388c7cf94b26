package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.BenchException;
import dev.tidings.benchmarks.contender.Place;
import dev.tidings.benchmarks.contender.Schemas;
import dev.tidings.benchmarks.report.Measurement;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.report.Series;
import dev.tidings.operations.audit.Audit;
import dev.tidings.operations.audit.Fate;
import dev.tidings.operations.services.Services;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Measures an audit of one queue in a JVM with 256 MB, from its start to its end. */
public final class AuditTime implements Scenario {

    private static final String QUEUE = """
        insert into tidings.archive_state
        select true, '7 days', '{}', '{urn:bench}', week, week from multirange(tstzrange(now() - interval '7 days', null)) week;
        insert into reader.service_queue values ('urn:reader', 'audited', null, true);
        insert into reader.service_binding (source, queue, type, exchange, routing_key, recorded_at, expected)
        select 'urn:reader', 'audited', 'made', 'deposits', 'made', '-infinity', archived from tidings.archive_state;
        insert into reader.archive_queue values ('audited', 'INBOX', 'NONE', false, now());
        update reader.archive_queue set bound_since = '-infinity';
        insert into tidings.archive_place values ('broker', 'one', '');
        insert into reader.archive_place values ('broker', 'one', '');
        insert into reader.archive_state select singleton, retention, without_bodies, '{urn:reader}', archived, stable from tidings.archive_state;
        select reader.inbox_add_day(current_date + day) from generate_series(-7, 3) day""";

    /** Spreads the messages over six days. One in a thousand is missing. */
    private static final String MESSAGES = """
        insert into tidings.archive
        select at, n % 64, n, at, true, 'account-' || n % 10000, false, 'deposits', 'made', id, 'urn:bench', 'made', at,
               'application/cloudevents+json', id, null, null, repeat('x', 1024)::bytea
          from generate_series(1, {count}) n,
               lateral (select now() - interval '145 hours' + interval '144 hours' * n / {count},
                               (lpad(to_hex(n), 12, '0') || left(md5(n::text), 20))::uuid::text) m (at, id);
        insert into reader.inbox select 'audited', source, message_id, time, time from tidings.archive where id % 1000 <> 0""";

    @Override
    public String name() {
        return "audit";
    }

    @Override
    public String description() {
        return "an audit of --backlog archived messages, in a heap of 256 MB";
    }

    @Override
    public List<ScenarioResult> run(BenchPlan plan) throws Exception {
        try (var database = DatabaseStage.open(plan)) {
            database.execute(QUEUE);
            database.execute(MESSAGES.replace("{count}", String.valueOf(plan.backlog())));
            database.tidy("tidings.archive", "reader.inbox");
            var rounds = new ArrayList<Measurement>();
            for (int round = 0; round < plan.rounds(); round++)
                rounds.add(measure(database.place(Place.NOWHERE), plan.backlog()));
            return List.of(ScenarioResult.alone(
                    name(),
                    description() + ". " + database.settings() + ".",
                    List.of(new Series("Tidings", plan.backlog() + " messages of 1 kB", rounds))));
        }
    }

    private static Measurement measure(Place place, int count) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1", // as the launchers start a console
                "-cp",
                System.getProperty("java.class.path"),
                AuditTime.class.getName(),
                "Tidings"));
        command.addAll(place.arguments());
        long began = System.nanoTime();
        var process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        var found = process.inputReader().readLine();
        if (process.waitFor() != 0
                || !counts(count - count / 1_000, count / 1_000, 0).equals(found))
            throw new BenchException("The audit of " + count + " messages has found: " + found);
        return Measurement.ofProgram(count, System.nanoTime() - began, Measurement.UNKNOWN, Measurement.UNKNOWN);
    }

    private static String counts(long handled, long missing, long lost) {
        return handled + " handled, " + missing + " missing, " + lost + " lost";
    }

    public static void main(String[] arguments) throws Exception {
        var place = Place.of(arguments);
        try (var services = Services.builder()
                .database(place.jdbcUrl(), place.user(), place.password(), Schemas.SCHEMA, Schemas.READER)
                .build()) {
            var report = Audit.of(services.all(), List.of(), null);
            System.out.println(
                    counts(report.total(Fate.Column.HANDLED), report.total(Fate.Column.MISSING), report.lost()));
        }
    }
}
