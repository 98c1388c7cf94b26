package dev.tidings.postgres.internal.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.BrokerStatus;
import dev.tidings.Tidings;
import dev.tidings.Trouble;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.testkit.ForwardingBroker;
import dev.tidings.testkit.memory.InMemoryBroker;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The notes of instances about the troubles that only they know. */
class TroubleNotesTest {

    private static final Duration HOUR = Duration.ofHours(1);

    @RegisterExtension
    final World world = new World();

    private PostgresStore store() {
        return PostgresStore.of(world.dataSource(), world.schema());
    }

    private void note(String instance, Duration validity, String... reasons) {
        var troubles = Stream.of(reasons).map(reason -> new Trouble("tick-fails", "report", 1, null, reason));
        store().parts().troubles().note(instance, troubles.toList(), validity);
    }

    private List<String> notes() {
        return world.texts("select instance || ' ' || unnest(reasons) from {schema}.instance_trouble order by 1");
    }

    @Test
    void a_note_replaces_the_last_one_and_deletes_expired_ones() {
        note("dead", HOUR.negated(), "old");
        note("other", HOUR, "its own");
        note("this", HOUR, "first");
        note("this", HOUR, "second", "third");
        assertThat(notes()).containsExactly("other its own", "this second", "this third");

        note("this", HOUR);
        assertThat(notes()).containsExactly("other its own");
    }

    @Test
    void any_reason_can_be_noted() {
        note("this", HOUR, "\0{\"a\",'b'}\\", "x".repeat(999) + "😀".repeat(100_000));

        assertThat(notes())
                .containsExactlyInAnyOrder("this \uFFFD{\"a\",'b'}\\", "this " + "x".repeat(999) + "\uFFFD…");
    }

    @Test
    void an_instance_notes_its_trouble_without_credentials_until_it_closes() {
        var cutOff = new ForwardingBroker(InMemoryBroker.create().connect()) {
            @Override
            public BrokerStatus status() {
                return new BrokerStatus.Blocked("no way to amqp://sailor:hush@sea");
            }
        };
        try (var tidings = Tidings.builder()
                .source("urn:ship")
                .broker(cutOff)
                .format(CloudEventsJson.format())
                .store(store())
                .build()) {
            tidings.start();

            assertThat(await().until(this::notes, notes -> !notes.isEmpty()))
                    .singleElement()
                    .asString()
                    .startsWith("urn:ship/")
                    .endsWith(" no way to amqp://******@sea");
        }
        await().until(() -> notes().isEmpty());
    }
}
