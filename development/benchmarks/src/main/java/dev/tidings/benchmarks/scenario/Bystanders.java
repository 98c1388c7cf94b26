package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.BenchException;
import dev.tidings.benchmarks.contender.Library;
import dev.tidings.benchmarks.contender.Load;
import dev.tidings.benchmarks.contender.Pace;
import dev.tidings.benchmarks.contender.WorkerProcess;
import dev.tidings.benchmarks.report.Measurement;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.scenario.Rounds.Competitor;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Measures the latency of events while other messages cannot be published: the broker forbids them, or their queue is
 * missing.
 */
public final class Bystanders implements Scenario {

    private static final int PER_SECOND = 10;
    private static final int HELD = 200_000;
    private static final Duration BETWEEN_FORBIDDEN = Duration.ofSeconds(5);

    /** The service's user may not publish to this exchange. The broker answers with 403 and closes the channel. */
    private static final String FORBIDDEN_EXCHANGE = "bench.forbidden";

    private static final String FORBIDDEN = """
        insert into tidings.outbox (lane, id, must_route, exchange, routing_key, message_id, source, type, time,
                                    content_type, correlation_id, body)
        values (3, nextval('tidings.outbox_id_3'), true, '%s', 'bench.forbidden', gen_random_uuid()::text,
                'urn:tidings:benchmarks', 'bench.forbidden', clock_timestamp(), 'text/plain', gen_random_uuid()::text, '')""".formatted(FORBIDDEN_EXCHANGE);

    private static final String HAS_BEEN_REFUSED = """
        select exists (select from tidings.outbox where routing_key = 'bench.forbidden' and reason like '%ACCESS_REFUSED%')""";

    /** Commands of 20 subjects without a queue. */
    private static final String WITHOUT_OWNER = """
        insert into tidings.outbox (lane, id, subject, must_route, exchange, routing_key, message_id, source, type, time,
                                    content_type, correlation_id, body)
        select i %% 20, nextval(('tidings.outbox_id_' || i %% 20)::regclass), 's' || i %% 20, true, '%s', 'bench.nobody',
               gen_random_uuid()::text, 'urn:tidings:benchmarks', 'bench.nobody', clock_timestamp(), 'text/plain',
               gen_random_uuid()::text, ''
          from generate_series(1, %d) i""".formatted(Load.EXCHANGE, HELD);

    private static final String FORGET =
            "delete from tidings.outbox where routing_key in ('bench.forbidden', 'bench.nobody')";

    @Override
    public String name() {
        return "bystanders";
    }

    @Override
    public String description() {
        return PER_SECOND
                + " events a second, from the commit to the handler: alone, beside one to a forbidden exchange every "
                + BETWEEN_FORBIDDEN.toSeconds() + " s, beside " + HELD + " commands without a queue";
    }

    @Override
    public double usualSeconds() {
        return 60;
    }

    @Override
    public List<ScenarioResult> run(BenchPlan plan) throws Exception {
        try (var database = DatabaseStage.open(plan);
                var stage = Stage.open();
                var writer = WorkerProcess.start(
                        Library.SLOW_COMMITS, database.place(stage.forbidding(FORBIDDEN_EXCHANGE)));
                var reader = WorkerProcess.start(Library.READING, database.place(stage.uri()))) {
            Rounds.Turn alone = () -> {
                reader.consume();
                var handled = reader.until(
                        writer.publish(new Pace(plan.seconds(), PER_SECOND)).messages());
                stage.clear(Library.TIDINGS);
                return handled;
            };
            return List.of(ScenarioResult.ofTails(
                    name(),
                    description() + ". The time runs from just before the row is inserted. " + database.settings()
                            + ".",
                    "alone",
                    new Rounds(this, plan)
                            .of(List.of(
                                    new Competitor("alone", writer.publishing(), alone),
                                    new Competitor("beside forbidden", "", () -> besideForbidden(database, alone)),
                                    new Competitor("beside held", "", () -> besideHeld(database, alone))))));
        }
    }

    private static Measurement besideForbidden(DatabaseStage database, Rounds.Turn turn) throws Exception {
        try (var clock = Executors.newSingleThreadScheduledExecutor()) {
            var forbidden = clock.scheduleAtFixedRate(
                    () -> insert(database, FORBIDDEN), 0, BETWEEN_FORBIDDEN.toMillis(), TimeUnit.MILLISECONDS);
            var measured = turn.take();
            forbidden.cancel(false);
            if (!database.text(HAS_BEEN_REFUSED).equals("t"))
                throw new BenchException("The broker has refused no message to " + FORBIDDEN_EXCHANGE + ".");
            return measured;
        } finally {
            database.execute(FORGET);
        }
    }

    private static void insert(DatabaseStage database, String sql) {
        try {
            database.execute(sql);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Measurement besideHeld(DatabaseStage database, Rounds.Turn turn) throws Exception {
        database.execute(WITHOUT_OWNER);
        try {
            return turn.take();
        } finally {
            database.execute(FORGET);
            database.tidy("tidings.outbox");
        }
    }
}
