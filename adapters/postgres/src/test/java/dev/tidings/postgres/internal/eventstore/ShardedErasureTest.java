package dev.tidings.postgres.internal.eventstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.EventType;
import dev.tidings.Personal;
import dev.tidings.Subject;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.PersonErased;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.StreamId;
import dev.tidings.postgres.fixtures.World;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Each shard applies each erasure, at its own time. */
@Tag("faults")
class ShardedErasureTest {

    private static final int PERSONS = 20;
    private static final String KEY = Base64.getEncoder().encodeToString(new byte[32]);

    @RegisterExtension
    final World world = new World();

    @EventType("person.registered")
    record Registered(@Subject String id, @Personal String name) {}

    @Test
    void a_parked_erasure_says_when_a_retry_is_too_late() {
        var tidings = world.start(application -> application
                .types(Registered.class)
                .masterKeys(KEY)
                .project(Projection.named("names").retry(Backoff.none()).on(PersonErased.class, (event, tx) -> {
                    throw new IllegalStateException("no table");
                })));
        tidings.events()
                .append(StreamId.of("person", "ada"), ExpectedVersion.any(), List.of(new Registered("ada", "Ada")));

        tidings.inTransaction(tx -> tidings.events().erasePerson(tx, "ada"));

        await().untilAsserted(() -> assertThat(world.texts("select why from {schema}.event_parked"))
                .singleElement()
                .asString()
                .contains("registered again, rebuild", "no table"));
    }

    @Test
    void a_late_shard_does_not_erase_a_person_who_has_registered_again() {
        var tidings =
                world.start(application -> application.types(Registered.class).masterKeys(KEY));
        for (int i = 0; i < PERSONS; i++) {
            var id = "p" + i;
            var stream = StreamId.of("person", id);
            tidings.events().append(stream, ExpectedVersion.any(), List.of(new Registered(id, "before")));
            tidings.inTransaction(tx -> tidings.events().erasePerson(tx, id));
            tidings.events().append(stream, ExpectedVersion.any(), List.of(new Registered(id, "after")));
        }
        var names = new ConcurrentHashMap<String, String>();

        world.start(application -> application
                .masterKeys(KEY)
                .project(Projection.named("names")
                        .shards(4)
                        .on(
                                Registered.class,
                                (event, tx) -> names.put(
                                        event.data().id(), event.data().name()))
                        .on(
                                PersonErased.class,
                                (event, tx) -> names.remove(event.data().person()))));

        await().until(() -> world.count(
                        "select count(*) from {schema}.event_projection where position = (select max(position) from {schema}.event)")
                == 4);
        assertThat(names.values()).hasSize(PERSONS).containsOnly("after");
    }
}
