package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.Schemas;
import dev.tidings.benchmarks.contender.SharedTurn;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.service.SpringStack;
import dev.tidings.benchmarks.service.Variant;
import dev.tidings.benchmarks.service.WithScheduler;
import dev.tidings.benchmarks.worker.Library;
import dev.tidings.postgres.PostgresBroker;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Measures the top rate of one subject, and how often the relay reads each of its rows. */
public final class HotKey implements Scenario {

    @Override
    public String name() {
        return "hot-key";
    }

    @Override
    public String description() {
        return "queues in PostgreSQL: from commit to effect, if all events have one subject";
    }

    @Override
    public List<ScenarioResult> run(BenchPlan plan) throws Exception {
        try (var database = DatabaseStage.open(plan);
                var shared = SharedTurn.create();
                var crew = new Crew()) {
            database.execute(SpringStack.TABLES);
            database.execute(WithScheduler.TABLE);
            var place = database.queues(PostgresBroker.DEFAULT_SCHEMA);
            var turns = new DepositTurns(database, shared);
            var entrants = new ArrayList<Entrant>();
            entrants.add(PostgresEffect.entrant(crew.add(Library.MODULITH_ALONE, place), "", Variant.HOT_KEY, turns));
            var ours = new ArrayList<>(List.of(crew.add(Library.STARTER_ALONE, place)));
            var release = plan.releaseWithAllTransports();
            if (release != null) ours.add(crew.add(Library.STARTER_ALONE, database.queuesOfRelease(plan), release));
            var reads = new LinkedHashMap<String, List<Double>>();
            for (var each : ours) {
                reads.put(each.name(), new ArrayList<>());
                entrants.add(counting(each, turns, reads));
            }
            var rates = Entrant.atTopRate(this, plan, entrants);
            return List.of(ScenarioResult.ofRates(
                    name(),
                    description() + ". The relay's reads for each event: " + text(reads, plan.rounds()) + ". "
                            + database.settings() + ".",
                    Library.MODULITH_ALONE.label(),
                    rates));
        }
    }

    private static Entrant counting(Crew.Member member, DepositTurns turns, Map<String, List<Double>> reads)
            throws SQLException {
        var schema = member.own(Schemas.SCHEMA);
        turns.database().execute(countReadsIn(schema));
        var entrant = PostgresEffect.entrant(member, "", Variant.HOT_KEY, turns);
        return new Entrant(entrant.name(), entrant.settings(), pace -> {
            turns.database().text("select setval('" + schema + ".reads', 1)");
            var measured = entrant.turn().take(pace);
            double rows = Long.parseLong(turns.database().text("select last_value - 1 from " + schema + ".reads"));
            reads.computeIfAbsent(entrant.name(), any -> new ArrayList<>()).add(rows / measured.messages());
            return measured;
        });
    }

    /** Puts a function that counts the rows in the place of the relay's claim. That works for each release. */
    private static String countReadsIn(String schema) {
        return """
        create sequence %1$s.reads;
        do $$
        declare
            claim constant oid := '%1$s.outbox_claim_new'::regproc;
            arguments constant text := pg_get_function_arguments(claim);
            result constant text := pg_get_function_result(claim);
        begin
            alter function %1$s.outbox_claim_new rename to counted_claim;
            execute format('create function %1$s.outbox_claim_new(%%s) returns %%s language plpgsql as %%L', arguments, result,
                'begin return query select * from %1$s.counted_claim($1, $2, $3, $4, $5, $6, $7, $8, $9, $10) r'
                ' where case when r.id is null then true else nextval(''%1$s.reads'') > 0 end; end');
        end $$""".formatted(schema);
    }

    /** Leaves out the warm-up. */
    private static String text(Map<String, List<Double>> reads, int rounds) {
        return reads.entrySet().stream()
                .filter(each -> !each.getValue().isEmpty())
                .map(each -> {
                    var counted = each.getValue().reversed().stream()
                            .limit(rounds)
                            .sorted()
                            .toList();
                    return String.format(
                            Locale.ROOT,
                            "%s %.2f (%.2f–%.2f)",
                            each.getKey(),
                            counted.get(counted.size() / 2),
                            counted.getFirst(),
                            counted.getLast());
                })
                .collect(Collectors.joining("; "));
    }
}
