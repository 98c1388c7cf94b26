package dev.tidings.torture.world;

import dev.tidings.postgres.PostgresBroker;
import dev.tidings.testkit.rabbit.FreePort;
import dev.tidings.torture.process.DatabaseProcess;
import dev.tidings.torture.proxy.FaultProxy;
import dev.tidings.torture.proxy.Protocol;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A PostgreSQL server that holds only the queues, with the actions of an operator in plain SQL. */
public final class QueueDatabase implements QueueServer, Bindings, Erasable {

    private static final String SCHEMA = PostgresBroker.DEFAULT_SCHEMA;
    private static final Duration LONGEST_SEARCH = Duration.ofSeconds(15);

    /** Counts the rows themselves. The adapter's positions would hide a message that they have skipped. */
    private static final String DEPTHS = """
        select q.name, count(m.id) from queue q left join message m on m.queue = q.id where q.name <> 'witness' group by 1
        union all select 'the table taken', count(*) from taken
        union all select 'the table returned', count(*) from returned""";

    private static final String BIND =
            "select declare_topology('{}', '{%1$s}', '{}', '{%2$s}', '{%1$s}', '{%3$s}', '{null}')";

    private static final String UNBIND = """
        delete from binding where queue = (select id from queue where name = '%s') and exchange = '%s' and pattern = '%s'""";

    @SuppressWarnings("InlineFormatString") // each statement has a name
    private static final String COPY = """
        select sum(cardinality(p.numbers))
          from (select array_agg(''::text), array_agg(name), array_agg(properties), array_agg(body)
                  from (select q.name, m.properties, m.body from queue q join message m on m.queue = q.id
                         where q.name = '%s' order by m.id limit %s) originals) c(exchanges, keys, properties, bodies),
               publish(gen_random_uuid(), c.exchanges, c.keys, c.properties, c.bodies) p""";

    /** Nobody consumes the witness's queue. A body contains the id of its message. */
    private static final String REPEATED = """
        select count(*) - count(distinct md5(m.body)) from queue q join message m on m.queue = q.id where q.name = 'witness'""";

    private static final String REFUSE_PUBLISHES = """
        create function refuse() returns trigger language plpgsql as $$ begin raise disk_full; end $$;
        create trigger refuse before insert on message execute function refuse()""";

    private static final String TAPPED = "select m.body from queue q join message m on m.queue = q.id where q.name = '"
            + Tap.QUEUE + "' order by m.id";

    private final DatabaseProcess process;

    QueueDatabase(Path directory) throws IOException {
        process = new DatabaseProcess(directory.resolve("queues"), FreePort.take(), directory, "database-3");
        process.start();
    }

    public DatabaseProcess process() {
        return process;
    }

    @Override
    public void prepare(Population population) throws SQLException {
        execute("drop schema if exists " + SCHEMA + " cascade");
        execute(population.queueSchema(PostgresBroker.script(SCHEMA)));
    }

    @Override
    public FaultProxy proxy(String name, int number) throws IOException {
        return new FaultProxy(name, process::port, Protocol.POSTGRES);
    }

    @Override
    public URI uriThrough(FaultProxy proxy) {
        return URI.create("jdbc:postgresql://127.0.0.1:%s/%s?user=%s&password=%s"
                .formatted(proxy.port(), process.user(), process.user(), process.password()));
    }

    @Override
    public boolean hasAllQueues(List<String> queues) throws SQLException {
        return depths().keySet().containsAll(queues);
    }

    @Override
    public Map<String, Long> depths() throws SQLException {
        try (var connection = connect();
                var statement = connection.createStatement();
                var rows = statement.executeQuery(DEPTHS)) {
            var depths = new TreeMap<String, Long>();
            while (rows.next()) depths.put(rows.getString(1), rows.getLong(2));
            return depths;
        }
    }

    @Override
    public void bind(BoundQueue queue, boolean bound) throws SQLException {
        execute((bound ? BIND : UNBIND).formatted(queue.queue(), queue.exchange(), queue.routingKey()));
    }

    /** Tries for a while, because the queue is often empty while its consumers keep up. */
    @Override
    public int duplicate(BoundQueue queue, int most) throws SQLException {
        long deadline = System.nanoTime() + LONGEST_SEARCH.toNanos();
        int copies = 0;
        while (copies == 0 && deadline - System.nanoTime() > 0) copies = count(COPY.formatted(queue.queue(), most));
        return copies;
    }

    @Override
    public Witness witness(BoundQueue queue) throws SQLException {
        bind(new BoundQueue("witness", queue.exchange(), queue.routingKey()), true);
        return () -> count(REPEATED);
    }

    @Override
    public Tap tap(BoundQueue queue) {
        return new Tap() {
            @Override
            public void declare() throws SQLException {
                bind(new BoundQueue(QUEUE, queue.exchange(), queue.routingKey()), true);
            }

            @Override
            public List<byte[]> read() throws SQLException {
                try (var connection = connect();
                        var statement = connection.createStatement();
                        var rows = statement.executeQuery(TAPPED)) {
                    var bodies = new ArrayList<byte[]>();
                    while (rows.next()) bodies.add(rows.getBytes(1));
                    return bodies;
                }
            }

            @Override
            public void close() {
                try {
                    execute("select drop_queue('" + QUEUE + "')");
                } catch (SQLException e) {
                    throw new IllegalStateException("the tap stays", e);
                }
            }
        };
    }

    @Override
    public void erase() throws SQLException {
        execute("drop schema " + SCHEMA + " cascade");
        execute(PostgresBroker.script(SCHEMA));
    }

    /** @param right such as {@code insert on message} */
    public void revoke(String right) throws SQLException {
        execute("revoke " + right + " from current_user");
    }

    public void grant(String right) throws SQLException {
        execute("grant " + right + " to current_user");
    }

    /** Waits for running publishes. Later ones fail with the error of a full disk. */
    public void refusePublishes() throws SQLException {
        execute(REFUSE_PUBLISHES);
    }

    public void acceptPublishes() throws SQLException {
        execute("drop function refuse cascade");
    }

    private void execute(String sql) throws SQLException {
        try (var connection = connect();
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private int count(String sql) throws SQLException {
        try (var connection = connect();
                var statement = connection.createStatement();
                var row = statement.executeQuery(sql)) {
            row.next();
            return row.getInt(1);
        }
    }

    private Connection connect() throws SQLException {
        var connection = process.connect();
        connection.setSchema(SCHEMA);
        return connection;
    }

    @Override
    public void close() {
        process.close();
    }
}
