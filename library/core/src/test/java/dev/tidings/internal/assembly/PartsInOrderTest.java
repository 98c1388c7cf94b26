package dev.tidings.internal.assembly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.spi.Environment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PartsInOrderTest {

    private final List<String> steps = new ArrayList<>();

    private Part part(String name, Stage... stages) {
        var part = Part.startedBy(() -> steps.add("start " + name));
        for (var stage : stages) part = part.at(stage, () -> steps.add(stage + " " + name));
        return part;
    }

    private static Lifecycle lifecycle(Part... parts) {
        return new Lifecycle(List.of(parts), Duration.ofDays(1), Environment.system());
    }

    @Test
    void a_close_runs_each_stage_once_and_in_order() {
        var lifecycle = lifecycle(part("a", Stage.values()));

        lifecycle.close();
        lifecycle.close();
        lifecycle.stopConsuming();
        lifecycle.start();

        assertThat(steps)
                .isEqualTo(Stream.of(Stage.values()).map(stage -> stage + " a").toList());
    }

    @Test
    void publishing_outlasts_the_end_of_consuming() {
        var lifecycle = lifecycle(
                part("relay", Stage.STOP_PUBLISHING),
                part("sagas", Stage.STOP_LOOPS, Stage.AWAIT_LOOPS),
                part("projections", Stage.STOP_LOOPS));
        lifecycle.start();
        assertThat(steps).containsExactly("start relay", "start sagas", "start projections");
        steps.clear();

        lifecycle.stopConsuming();
        assertThat(steps).containsExactly("STOP_LOOPS sagas", "STOP_LOOPS projections", "AWAIT_LOOPS sagas");
        steps.clear();

        lifecycle.close();
        assertThat(steps).containsExactly("STOP_PUBLISHING relay");
    }

    @Test
    void a_failed_start_stops_all_parts_even_if_one_fails_again() {
        var broken = Part.startedBy(() -> fail("no start")).at(Stage.STOP_LOOPS, () -> fail("no stop"));
        var lifecycle = lifecycle(part("a", Stage.DISCONNECT), broken, part("b", Stage.AWAIT_LOOPS));

        assertThatThrownBy(lifecycle::start)
                .hasMessage("no start")
                .hasSuppressedException(new IllegalStateException("no stop"));
        assertThat(steps).containsExactly("start a", "AWAIT_LOOPS b", "DISCONNECT a");
    }

    private static void fail(String text) {
        throw new IllegalStateException(text);
    }
}
