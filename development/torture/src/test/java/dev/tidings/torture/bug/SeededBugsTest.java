package dev.tidings.torture.bug;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.testkit.memory.InMemoryBroker;
import dev.tidings.testkit.memory.InMemoryStore;
import dev.tidings.torture.fault.Faults;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("release-tools")
@Tag("sample")
class SeededBugsTest {

    static Iterable<SeededBug> all() {
        return SeededBugs.all();
    }

    /** Fails if the code that a defect changes has moved. A run would then miss the defect. */
    @ParameterizedTest
    @MethodSource("all")
    void each_defect_finds_the_code_it_changes(SeededBug bug) {
        var planting = bug.planting();
        assertThat(planting.schema().apply(Migrations.script("producer"))).contains("create table outbox");
        assertThat(planting.queueSchema().apply(PostgresBroker.script(PostgresBroker.DEFAULT_SCHEMA)))
                .contains("create table tidings_broker.message");
        assertThat(planting.ofStore().apply(InMemoryStore.create())).isNotNull();
        assertThat(planting.ofBroker().apply(InMemoryBroker.create().connect())).isNotNull();
    }

    @ParameterizedTest
    @MethodSource("all")
    void each_defect_names_known_faults_and_a_hazard(SeededBug bug) {
        assertThat(Faults.named(bug.faults())).hasSameSizeAs(bug.faults());
        assertThat(bug.hazard()).matches("H([1-9]|[12][0-9]|30)");
        assertThat(SeededBugs.named(bug.word())).isSameAs(bug);
    }

    @Test
    void there_are_at_least_thirty() {
        assertThat(SeededBugs.all()).hasSizeGreaterThanOrEqualTo(30);
    }
}
