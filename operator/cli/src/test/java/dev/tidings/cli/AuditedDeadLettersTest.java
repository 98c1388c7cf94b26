package dev.tidings.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.operations.Service;
import dev.tidings.operations.job.Jobs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(Parts.Extension.class)
class AuditedDeadLettersTest {

    @Test
    void each_replay_and_discard_leaves_one_audit_row_without_a_body(Parts parts, @TempDir Path directory)
            throws Exception {
        var rows = UnhandledRows.fresh(parts).dead(5, "user.created");
        var mended = Files.writeString(directory.resolve("mended.json"), "{\"name\":\"Grace\"}");
        var because = "x".repeat(3_000);

        rows.run("dlq", "replay", "1", "--body", mended.toString());
        rows.run("dlq", "discard", "2", "3", "--because", because);
        rows.run("dlq", "replay", "--all", "--dry-run");
        rows.run("dlq", "replay", "--queue", "mails.queue");
        var nothingLeft = rows.run("dlq", "replay", "--all");

        assertThat(new Service("mails", parts.dataSource(), rows.schema())
                        .query(
                                "select concat_ws('|', what, about, count, length(why)) from {schema}.operator_audit"
                                        + " where who = ? order by at",
                                row -> row.getString(1),
                                System.getProperty("user.name") + " (command line)"))
                .containsExactly(
                        "dlq replay|number 1, with an edited body|1|0",
                        "dlq discard|numbers 2, 3|2|2000",
                        "dlq replay|queue mails.queue|2|0");
        assertThat(rows.count("discard_reason = '" + because + "'")).isEqualTo(2);
        assertThat(nothingLeft.out()).isEqualTo("Replayed: 0." + System.lineSeparator());
        assertThat(nothingLeft.exitCode()).isZero();
    }

    @Test
    void a_replay_ends_when_somebody_cancels_its_job(Parts parts) throws Exception {
        var rows = UnhandledRows.fresh(parts).dead(1_000, "user.created");
        var jobs = new Jobs(new Service("mails", parts.dataSource(), rows.schema()));
        var replay = CompletableFuture.supplyAsync(() -> rows.run("dlq", "replay", "--all", "--rate", "5"));
        await().until(() -> rows.count("state = 'RETRY'") > 0);

        jobs.cancel(jobs.latest(1).getFirst().id(), "grace", "");

        assertThat(replay.join().exitCode()).isEqualTo(3);
        assertThat(replay.join().out()).contains("Replayed: " + rows.count("state = 'RETRY'") + ".");
        assertThat(replay.join().err()).contains("Cancelled in the console");
    }
}
