package dev.tidings.postgres;

import dev.tidings.postgres.fixtures.PageCount;
import java.sql.SQLException;
import java.util.Map;
import javax.sql.DataSource;

/** The calls that a client of the broker makes all the time, for one queue in the schema {@code queues}. */
record QueueCalls(DataSource pool) {

    private static final String ID = "'00000000-0000-0000-0000-000000000001'::uuid";
    private static final String CONSUMER = "array(select id from queues.queue), array[" + ID + "]";

    private static final String PUBLISH = """
        perform queues.publish(%s, array_fill('e'::text, '{5}'), array_fill('k'::text, '{5}'),
                               array_fill('{}'::text, '{5}'), array_fill(repeat('x', 200)::bytea, '{5}'));""".formatted(ID);

    private static final String CONSUME = """
        select t.ids into ids from queues.settle_and_take(%1$s, %2$s, array['{}'], array['{}'], '{5}') t;
        assert (select count(body) from queues.read_messages(%1$s, array_fill((select id from queues.queue), '{5}'), ids)) = 5;
        perform queues.settle_and_take(%1$s, %2$s, array[ids::text], array['{}'], '{0}');""".formatted(ID, CONSUMER);

    private static final String OWN_CONSUMER = """
        perform queues.publish_and_take(%1$s, '{e,e}', '{k,k}', '{a,b}', '{a,b}', %2$s, array['{1}'], '{5}');
        perform queues.keep_handed((select id from queues.queue), %1$s, '{e}', '{k}', '{a}', '{a}');""".formatted(ID, CONSUMER);

    private static final String BEAT = "perform queues.heartbeat(%s, 3600000, %s);".formatted(ID, CONSUMER);
    private static final String DEPTHS = "perform queues.depths('{q}');";

    static QueueCalls onEmptyTables(DataSource pool) throws SQLException {
        var calls = new QueueCalls(pool);
        calls.execute(PostgresBroker.script("queues") + """
            select queues.declare_topology('{e}', '{q}', '{}', '{e}', '{q}', '{k}', '{null}'),
                   queues.replace_session(null, %1$s, 3600000), queues.subscribe(%1$s, %1$s, 'q', false, null, null, null)""".formatted(ID));
        calls.repeat(12, PUBLISH + CONSUME);
        calls.execute("vacuum analyze queues.message, queues.taken, queues.mark, queues.returned");
        calls.repeat(12, PUBLISH + CONSUME + OWN_CONSUMER + BEAT + DEPTHS);
        return calls;
    }

    void grow() throws SQLException {
        repeat(6_000, PUBLISH + PUBLISH + CONSUME);
    }

    Map<String, PageCount.Work> all() {
        return Map.of(
                "publish",
                () -> repeat(1, PUBLISH),
                "publish to the own consumer",
                () -> repeat(1, OWN_CONSUMER),
                "consume",
                () -> repeat(1, CONSUME),
                "heartbeat",
                () -> repeat(1, BEAT),
                "depths",
                () -> repeat(1, DEPTHS));
    }

    private void repeat(int times, String calls) throws SQLException {
        execute("do $$ declare ids bigint[]; begin for i in 1 .. " + times + " loop " + calls
                + " commit; end loop; end $$");
    }

    private void execute(String sql) throws SQLException {
        try (var connection = pool.getConnection();
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
