package dev.tidings.postgres;

import dev.tidings.spi.store.EventLog;

/**
 * Queries for pages of events. The server ends a page, because the driver holds a whole result in memory before it
 * returns the first row.
 */
final class EventPages {

    /**
     * Ends with the event that brings the page to its size. {@code octet_length} tells the size before compression, and
     * does not read the data. So the events that are left out cost little.
     */
    private static final String PAGE = """
        select position, stream_type, stream_id, version, id, source, type, dataschema, time, correlation_id, causation_id, data
          from (select e.*, sum(octet_length(e.data)) over (order by {order} rows unbounded preceding) as bytes
                  from {events}) measured
         where bytes - octet_length(data) < {bytes}
         order by {order}""".replace("{bytes}", String.valueOf(EventLog.PAGE_BYTES));

    private EventPages() {}

    /** Returns the query for a function that returns events in their order. The server need not sort them again. */
    static String ofFunction(String call) {
        return PAGE.replace("{events}", call + " with ordinality e").replace("{order}", "ordinality");
    }

    /** Returns the query for a statement that selects events by position. */
    static String ofSelect(String select) {
        return PAGE.replace("{events}", "(" + select + ") e").replace("{order}", "position");
    }
}
