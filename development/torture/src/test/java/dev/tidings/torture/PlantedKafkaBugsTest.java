package dev.tidings.torture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.torture.bug.SeededBugs;
import dev.tidings.torture.ledger.Violation;
import dev.tidings.torture.report.Progress;
import dev.tidings.torture.world.Transport;
import dev.tidings.torture.world.World;
import dev.tidings.torture.world.WorldSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code ./tidings torture --transport kafka --seeded-bugs} with one node, one producer and one consumer. */
@Tag("release-planted")
class PlantedKafkaBugsTest {

    private static World world;
    private static Hunt hunt;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        world = World.start(new WorldSettings(directory, 1, 1, 1, Duration.ofSeconds(35), Transport.KAFKA));
        hunt = new Hunt(world, 72, false, Progress.plain(System.out));
    }

    @AfterAll
    static void stop() throws IOException {
        world.close();
    }

    @Test
    void the_same_faults_do_no_harm_without_a_defect() throws Exception {
        var bugs = SeededBugs.all().stream()
                .filter(bug -> bug.transport() == Transport.KAFKA)
                .toList();

        assertThat(hunt.control(bugs).violations()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "commit-past-unsettled, LOST",
        "resume-at-mark, LOST",
        "buffered-is-confirmed, LOST",
        "expired-is-confirmed, LOST"
    })
    void the_judge_finds_the_defect(String bug, Violation.Check check) throws Exception {
        var hunted = hunt.each(List.of(SeededBugs.named(bug))).getFirst();

        assertThat(hunted.violations()).extracting(Violation::check).contains(check);
    }
}
