package dev.tidings.e2e.upgrade;

import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.jdbc.core.simple.JdbcClient;

/** The tables through which a test controls the load, and in which the services note each effect. */
final class Ledger {

    /** No constraint keeps an effect from happening twice. */
    private static final String TABLES = """
        create table control as select 1 as phase, 0 as placed, 0 as goal;
        create table started (instance text, library text);
        create table effect (kind text, customer int, number int, instance text, phase int, id serial);
        create index on effect (kind)""";

    /** Each order has each of these effects once, and no other. */
    private static final String WRONG_COUNTS = """
        with expected as (
            select kind, number
              from control, generate_series(1, placed) number,
                   unnest('{placed,handled}'::text[] || ?::text[] || case number % 8
                              when 0 then '{retried,reserved,confirmed}'
                              when 1 then '{ordered,rejected}'
                              when 2 then '{ordered,reserved,released,rejected}'
                              else '{ordered,reserved,confirmed}' end::text[]) kind)
        select format('order %s: %s %s times %s', number, kind, count(effect.id), array_agg(effect order by effect.id))
          from expected full join effect using (kind, number)
         group by kind, number
        having count(effect.id) <> 1 or count(expected.kind) = 0
         order by number
         limit 20""";

    private static final String OUT_OF_ORDER = """
        select format('order %s: %s after order %s', number, kind, before)
          from (select *, lag(number) over (partition by kind, customer order by id) as before
                  from effect where kind in ('ordered', 'retried', 'projected')) effects
         where before > number""";

    private static final String WAITING = """
        select 'outbox' from {schema}.outbox
        union select 'scheduled' from {schema}.scheduled
        union select concat_ws(' ', state, queue, type) from {schema}.unhandled
        union select 'saga ' || status from {schema}.saga where status not in ('COMPLETED', 'COMPENSATED')""";

    private static final String REPORT = """
        select format('  phase %s  %-22s %s', phase, instance, string_agg(kind || '=' || times, ' ' order by kind))
          from (select phase, instance, kind, count(*) as times from effect group by 1, 2, 3) counts
         group by phase, instance
         order by phase, instance""";

    private final JdbcClient jdbc;

    Ledger(DataSource database) {
        jdbc = JdbcClient.create(database);
        jdbc.sql(TABLES).update();
    }

    /** Lets the services place orders until there are this many. */
    void placeUpTo(int goal) {
        jdbc.sql("update control set goal = ?").param(goal).update();
    }

    void nextPhase() {
        jdbc.sql("update control set phase = phase + 1").update();
    }

    /** Returns the kinds of effects that an instance has had often enough in this phase. */
    List<String> workOf(String instance, int times) {
        return rows(
                "select kind from effect join control using (phase) where instance = ? group by kind having count(*) >= ?",
                instance,
                times);
    }

    /** Returns the effects that are missing, repeated, unexpected or out of order. */
    List<String> violations(List<String> furtherEffects) {
        return Stream.concat(
                        rows(WRONG_COUNTS, "{" + String.join(",", furtherEffects) + "}").stream(),
                        rows(OUT_OF_ORDER).stream())
                .toList();
    }

    /** Returns the kinds of unfinished work in the tables of Tidings. */
    List<String> waitingIn(String schema) {
        return rows(WAITING.replace("{schema}", schema));
    }

    String report() {
        return rows("select placed from control").getFirst() + " orders, each effect once and in order\n"
                + String.join("\n", rows(REPORT));
    }

    List<String> rows(String sql, Object... parameters) {
        return jdbc.sql(sql)
                .params(parameters)
                .query((row, number) -> row.getString(1))
                .list();
    }
}
