package dev.tidings.torture.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.torture.change.Step.Rollout;
import dev.tidings.torture.report.Progress;
import dev.tidings.torture.world.Transport;
import dev.tidings.torture.world.World;
import dev.tidings.torture.world.WorldSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Short runs of {@code ./tidings torture --changes}, on queues in PostgreSQL. */
class ChangeTortureTest {

    private static final Step RENAME = new Step(Change.RENAME_UNDECLARED, Rollout.ROLLBACK, false);
    private static final Step REMOVAL = new Step(Change.REMOVE_HANDLER, Rollout.ROLLING, false);

    @Test
    @Tag("release-large")
    void each_event_takes_effect_once_through_changes_and_their_remedies(@TempDir Path directory) throws Exception {
        var split = new Step(Change.SPLIT, Rollout.RESTART, false);
        var merge = new Step(Change.MERGE, Rollout.ABORTED, false);

        var report = run(
                directory,
                new Hosts(false),
                plan("moved", ChangeTorture.PATIENCE, RENAME, split, merge),
                plan("removed", ChangeTorture.PATIENCE, REMOVAL),
                plan(
                        "parted",
                        ChangeTorture.PATIENCE,
                        new Step(Change.SPLIT_HANDLER_UNDECLARED, Rollout.ROLLBACK, false)));

        assertThat(report.violations()).isEmpty();
        assertThat(report.text()).contains("1 refused start", "1 binding-left");
    }

    @Test
    @Tag("release-planted")
    void without_the_record_the_judge_finds_the_rename_and_the_removed_handler(@TempDir Path directory)
            throws Exception {
        var patience = Duration.ofMinutes(1);

        var report =
                run(directory, new Hosts(true), plan("renamed", patience, RENAME), plan("removed", patience, REMOVAL));

        assertThat(report.text()).contains("1 remove-handler", "twice: renamed", "lost: removed");
    }

    private static History.Plan plan(String service, Duration patience, Step... steps) {
        return new History.Plan(service, false, steps.length, List.of(steps), 1, patience);
    }

    private static ChangeReport run(Path directory, Hosts hosts, History.Plan... plans) throws Exception {
        try (var world = World.start(new WorldSettings(directory, 1, 1, 1, Duration.ZERO, Transport.POSTGRES))) {
            var report = new ChangeTorture(1, List.of(plans), hosts).run(world, Progress.plain(System.out));
            System.out.print(report.text());
            return report;
        }
    }
}
