package dev.tidings.console.trends;

import dev.tidings.console.TestConsole;

/** The rows of a service that has run for two weeks. Its mails have failed for the last ten buckets. */
public final class TrendRows {

    private static final String FILL = """
        insert into orders.service_instance
        values ('test', 'urn:orders', 'orders-1', '0.1.0', '2.4.0', '{bills.queue, mails.queue}', 1, false);
        insert into orders.service_trend
        select minutes, date_bin(minutes * interval '1 minute', now(), 'epoch') - n * minutes * interval '1 minute',
               coalesce(queue, ''), sum(100 + 40 * sin(n / 5.0)), sum(3 * bad), sum(bad), max(bad * (10 - n) * 9000), false
          from unnest('{1, 30, 180}'::int[]) minutes, generate_series(0, 119) n,
               unnest('{bills.queue, mails.queue}'::text[]) queue, cast(queue = 'mails.queue' and n < 10 as int) bad
         where n not between 30 and 33
         group by minutes, n, rollup (queue)""";

    private TrendRows() {}

    /** Needs the relay of {@code Rows}. */
    public static void fill(TestConsole console) {
        console.database().execute(FILL);
    }
}
