package dev.tidings.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class EventSimulationTest {

    private static final int PATIENCE = 5_000;

    @Test
    void a_seed_determines_the_event_schedule() {
        for (long seed = 1; seed <= 20; seed++)
            assertThat(new EventSchedule(seed).run()).isEqualTo(new EventSchedule(seed).run());
    }

    @ParameterizedTest
    @EnumSource
    @Tag("release-planted")
    void a_planted_bug_of_the_event_store_is_found(PlantedEventBug bug) {
        var found = LongStream.range(0, PATIENCE)
                .mapToObj(seed -> new EventSchedule(seed, bug).run())
                .filter(result -> result.violation().isPresent())
                .findFirst();

        found.ifPresent(result -> System.out.println(
                bug + ": schedule " + result.seed() + ": " + result.violation().get()));
        assertThat(found).as("%s within %d schedules", bug, PATIENCE).isPresent();
    }
}
