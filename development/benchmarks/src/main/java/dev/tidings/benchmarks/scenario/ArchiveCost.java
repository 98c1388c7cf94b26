package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.BenchException;
import dev.tidings.benchmarks.contender.Load;
import dev.tidings.benchmarks.contender.Schemas;
import dev.tidings.benchmarks.contender.SharedTurn;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.service.Variant;
import dev.tidings.benchmarks.worker.Library;
import java.util.List;

/** Measures the way from a commit to its effect with and without the archive. */
public final class ArchiveCost implements Scenario {

    @Override
    public String name() {
        return "archive";
    }

    @Override
    public String description() {
        return "the rate of commit-to-effect with and without the archive";
    }

    @Override
    public List<ScenarioResult> run(BenchPlan plan) throws Exception {
        var prefix = Library.ARCHIVING_PUBLISHER.schemaPrefix();
        try (var database = DatabaseStage.open(plan);
                var stage = Stage.withoutRollOver();
                var shared = SharedTurn.create();
                var turns = new PairTurns(database, shared)) {
            database.migrate(prefix + Schemas.SCHEMA);
            database.migrate(prefix + Schemas.READER);
            var without = turns.start(Library.STARTER_SUBSCRIBER, Library.STARTER_PUBLISHER, stage.uri(), null);
            var with = turns.start(
                    Library.ARCHIVING_SUBSCRIBER, Library.ARCHIVING_PUBLISHER, stage.virtualHost("archive"), null);
            var rates = Entrant.atTopRate(
                    this,
                    plan,
                    List.of(turns.entrant(without, "", Variant.USUAL), turns.entrant(with, "", Variant.USUAL)));
            var archive = prefix + Schemas.SCHEMA + ".archive";
            long rows = Long.parseLong(database.text("select count(*) from " + archive));
            if (rows == 0) throw new BenchException("The archive is empty.");
            return List.of(ScenarioResult.ofRates(
                    name(),
                    description() + ". It takes " + database.bytes("pg_total_relation_size", archive) / rows
                            + " bytes for each message of " + Load.BODY_BYTES + ". " + database.settings() + ".",
                    Library.STARTER_PUBLISHER.label(),
                    rates));
        }
    }
}
