package dev.tidings.postgres;

import dev.tidings.Backoff;
import dev.tidings.eventstore.EventHandler;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.StreamId;
import java.util.List;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Three streams with one event each, and a projection of them. */
abstract class ThreeMoves {

    @RegisterExtension
    final World world = new World();

    void appendEvents(PostgresStore store) {
        var tidings = world.start(application -> application.store(store).types(Moved.class));
        for (var thing : List.of("chair", "piano", "table"))
            tidings.inTransaction(tx -> tidings.events()
                    .append(tx, StreamId.of("thing", thing), ExpectedVersion.any(), List.of(new Moved(thing, 1))));
        tidings.close();
    }

    static Projection moves(EventHandler<Moved> handler) {
        return Projection.named("moves").retry(Backoff.none()).on(Moved.class, handler);
    }

    boolean hasPassedAll() {
        return world.count("""
            select count(*) from {schema}.event_projection where position >= (select max(position) from {schema}.event)""") == 1;
    }
}
