package dev.tidings.postgres.internal.eventstore;

import dev.tidings.internal.store.EventLog.EventRecord;
import dev.tidings.postgres.internal.jdbc.Schema;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/** The tags of elements, for stored events that have only the text of a whole list. */
final class ElementTags {

    private static final int AT_ONCE = 100;

    /** The parts of the text are only a guess, because an element may contain a comma. */
    private static final String INCOMPLETE = """
        select e.stream_type, e.stream_id, e.version, e.position, e.id, e.source, e.type, e.dataschema, e.time,
               e.correlation_id, e.causation_id, e.data, lacking.tags
          from (select t.position, array_agg(split_part(t.tag, ':', 1) || ':' || part) as tags
                  from {schema}.event_tag t, string_to_table(left(substr(t.tag, strpos(t.tag, ':') + 2), -1), ', ') part
                 where t.type = any(?) and t.tag like '%:[%]'
                   and not exists (select from {schema}.event_tag o
                                    where o.position = t.position and o.tag = split_part(t.tag, ':', 1) || ':' || part)
                 group by t.position) lacking
          join {schema}.event e using (position)
         order by e.position""";

    private static final String ADD = """
        insert into {schema}.event_tag (tag, position, type) select unnest(?::text[]), ?, ? on conflict do nothing""";

    private ElementTags() {}

    /** Returns the number of events that it has read. */
    static long add(
            Connection transaction, Schema schema, Collection<String> types, Function<EventRecord, List<String>> tagsOf)
            throws SQLException {
        long events = 0;
        try (var query = transaction.prepareStatement(schema.in(INCOMPLETE));
                var insert = transaction.prepareStatement(schema.in(ADD))) {
            query.setArray(1, transaction.createArrayOf("text", types.toArray()));
            query.setFetchSize(AT_ONCE);
            try (var rows = query.executeQuery()) {
                while (rows.next()) {
                    var event = EventPages.event(rows);
                    var tags = tagsOf.apply(event);
                    insert.setArray(
                            1,
                            tags.isEmpty() ? rows.getArray("tags") : transaction.createArrayOf("text", tags.toArray()));
                    insert.setLong(2, event.position());
                    insert.setString(3, event.content().type());
                    insert.addBatch();
                    if (++events % AT_ONCE == 0) insert.executeBatch();
                }
            }
            insert.executeBatch();
        }
        return events;
    }
}
