package dev.tidings.postgres.internal.queues;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.broker.QueueReaders;
import dev.tidings.internal.broker.ReaderTag;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.TemporaryConsumer;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists the readers of queues, with the first version of their schema. The id of a consumer holds the key of its instance.
 * The whole tag is the name of an empty temporary queue, which ends with its session.
 */
final class PostgresQueueReaders implements QueueReaders {

    private static final Logger log = LoggerFactory.getLogger(PostgresBroker.class);

    /** The version of a UUID with a custom layout. Consumers without a tag have random ones. */
    private static final int TAGGED = 8;

    private static final String READERS = """
        select q.name, c.id, coalesce(t.name, '')
          from {schema}.queue q join {schema}.consumer c on c.queue = q.id
               left join (select o.session, n.name from {schema}.queue n join {schema}.consumer o on o.queue = n.id
                           where o.is_temporary and n.name like 'tidings~%') t on t.session = c.session
         where q.name = any(?) and {schema}.is_alive(c.session)""";

    private final Database database;
    private final BrokerStatements statements;
    private final Broker broker;
    private boolean isIntroduced;

    private record Reader(String queue, UUID id, String introduction) {
        ReaderTag tag() {
            return ReaderTag.in(introduction)
                    .orElseGet(() -> new ReaderTag(id.getMostSignificantBits() >>> 16, false, "", ""));
        }
    }

    PostgresQueueReaders(Database database, BrokerStatements statements, Broker broker) {
        this.database = database;
        this.statements = statements;
        this.broker = broker;
    }

    static UUID newConsumerId(ReaderTag tag) {
        return new UUID(
                (tag.instance() << 16) | (TAGGED << 12), UUID.randomUUID().getLeastSignificantBits());
    }

    @Override
    public Map<String, Set<ReaderTag>> of(Set<String> queues) {
        if (!broker.takesMessages()) return Map.of();
        try {
            var readers = database.call(connection -> statements.query(
                    connection,
                    READERS,
                    row -> new Reader(row.getString(1), row.getObject(2, UUID.class), row.getString(3)),
                    connection.createArrayOf("text", queues.toArray())));
            var tags = new HashMap<String, Set<ReaderTag>>();
            for (var queue : queues) tags.put(queue, new HashSet<>());
            for (var each : readers)
                if (each.id().version() == TAGGED)
                    requireNonNull(tags.get(each.queue())).add(each.tag());
            return tags;
        } catch (SQLException e) {
            log.debug("cannot list the readers of queues: {}", e.toString());
            return Map.of();
        }
    }

    @Override
    public void introduce(ReaderTag own) {
        if (isIntroduced) return;
        isIntroduced = true;
        broker.consumeTemporary(own.text(), Set.of(), 1, new TemporaryConsumer() {
            @Override
            public void created(String address) {}

            @Override
            public void delivered(Delivery delivery) {
                delivery.ack();
            }

            @Override
            public void lost(String address) {}
        });
    }
}
