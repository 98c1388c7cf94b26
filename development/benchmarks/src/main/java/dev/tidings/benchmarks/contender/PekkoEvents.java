package dev.tidings.benchmarks.contender;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.SpawnProtocol;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.persistence.jdbc.query.javadsl.JdbcReadJournal;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;

/**
 * Pekko Persistence with its JDBC plugin and its own tables for PostgreSQL, with an actor for each stream. The plugin
 * writes events of several actors in one transaction. Pekko's projections find events by a tag.
 */
final class PekkoEvents extends EventStoreContender {

    private static final Duration PATIENCE = Load.PATIENCE;

    private final Map<String, ActorRef<PekkoStream.Append>> streams = new ConcurrentHashMap<>();
    private final ActorSystem<SpawnProtocol.Command> system;

    PekkoEvents(Place place) throws IOException, SQLException {
        createTables(place);
        this.system = ActorSystem.create(SpawnProtocol.create(), "bench", config(place));
    }

    /** Adapts the plugin's script, which has a fixed schema and fails when it runs twice. */
    private static void createTables(Place place) throws IOException, SQLException {
        try (var script = PekkoEvents.class.getResourceAsStream("/schema/postgres/postgres-create-schema.sql");
                var pool = place.pool(1, Schemas.PEKKO);
                var connection = pool.getConnection();
                var statement = connection.createStatement()) {
            if (script == null) throw new IllegalStateException("the plugin has no script for PostgreSQL");
            var sql = new String(script.readAllBytes(), StandardCharsets.UTF_8);
            for (var each : sql.replace("public.", "").split(";", -1))
                if (!each.isBlank() && !each.contains("CONCURRENTLY")) statement.execute(each);
        }
    }

    private static Config config(Place place) {
        return ConfigFactory.parseMap(
                        Map.of("url", place.jdbcUrl(), "user", place.user(), "password", place.password()))
                .atPath("bench")
                .withFallback(ConfigFactory.parseResources(PekkoEvents.class, "pekko.conf"))
                .withFallback(ConfigFactory.load())
                .resolve();
    }

    @Override
    void append(String stream, List<Record> events) throws Exception {
        var actor = streams.get(stream);
        if (actor == null) actor = opened(stream);
        AskPattern.<PekkoStream.Append, Long>ask(
                        actor, reply -> new PekkoStream.Append(events, reply), PATIENCE, system.scheduler())
                .toCompletableFuture()
                .get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    private ActorRef<PekkoStream.Append> opened(String stream) {
        return streams.computeIfAbsent(
                stream,
                id -> AskPattern.<SpawnProtocol.Command, ActorRef<PekkoStream.Append>>ask(
                                system,
                                reply -> new SpawnProtocol.Spawn<>(
                                        new PekkoStream(id), "stream-" + id, Props.empty(), reply),
                                PATIENCE,
                                system.scheduler())
                        .toCompletableFuture()
                        .join());
    }

    @Override
    public Consuming consume(Tally tally) {
        var journal =
                PersistenceQuery.get(system).getReadJournalFor(JdbcReadJournal.class, JdbcReadJournal.Identifier());
        var stream = journal.eventsByTag(PekkoStream.TAG, Offset.noOffset())
                .viaMat(KillSwitches.single(), Keep.right())
                .toMat(Sink.foreach(envelope -> tally.done(((Measured) envelope.event()).sentAt())), Keep.both())
                .run(system);
        return () -> {
            stream.first().shutdown();
            stream.second().toCompletableFuture().get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        };
    }

    @Override
    public String publishing() {
        return "an actor for each stream; the plugin writes events of several in one transaction";
    }

    @Override
    public String consuming() {
        return "eventsByTag, which looks every 50 ms; no place is stored";
    }

    @Override
    public void close() {
        system.terminate();
    }
}
