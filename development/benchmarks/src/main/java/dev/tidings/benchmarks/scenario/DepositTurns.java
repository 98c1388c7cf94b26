package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.Pace;
import dev.tidings.benchmarks.contender.SharedTurn;
import dev.tidings.benchmarks.report.Measurement;
import dev.tidings.benchmarks.service.Books;
import dev.tidings.benchmarks.service.Variant;
import dev.tidings.benchmarks.worker.WorkerProcess;
import java.sql.SQLException;
import java.util.List;

/** Turns of applications that handle their own deposits. */
record DepositTurns(DatabaseStage database, SharedTurn shared) {

    Measurement take(WorkerProcess application, Pace pace, Variant variant) throws Exception {
        begin(variant, CommitToEffect.untimed(pace));
        return measure(application, pace);
    }

    /** Begins with new business rows, because a held transaction would keep their old versions and slow each update. */
    void begin(Variant variant, long untimed) throws SQLException {
        for (var table : List.of(Books.SENT, Books.RECEIVED)) {
            database.execute("drop table if exists " + table + "; " + Books.script(table));
            database.tidy(table);
        }
        shared.begin(variant, untimed);
    }

    Measurement measure(WorkerProcess application, Pace pace) throws Exception {
        var effects = DatabaseCpu.during(database, () -> {
            application.consume();
            return application.until(application.publish(pace).messages());
        });
        CommitToEffect.requireOneEffectEach(database, effects.messages());
        return effects;
    }
}
