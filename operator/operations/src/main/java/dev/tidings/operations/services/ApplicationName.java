package dev.tidings.operations.services;

import dev.tidings.operations.Service;
import dev.tidings.operations.text.Sentences;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The name of a service's application, from the source that the service has recorded in its tables. */
final class ApplicationName {

    private static final String OWN_PREFIX = "urn:tidings:app:";
    private static final int LONGEST = 63;

    /** An empty part of a URI, a port or a version. */
    private static final Pattern NO_NAME = Pattern.compile("\\s*|v?[\\d.]+");

    /** A migration may lock the tables, and no page should wait for a name. */
    private static final String IMPATIENT = "select set_config('lock_timeout', '100ms', true)";

    /** Asks the catalog first, because a refused query would fill the server's log. */
    private static final String READABLE = """
        select c.relname from pg_catalog.pg_class c join pg_catalog.pg_namespace n on n.oid = c.relnamespace
         where n.nspname = ? and c.relname in ('service_instance', 'service_queue', 'service_publication')
           and has_schema_privilege(n.oid, 'usage') and has_table_privilege(c.oid, 'select')""";

    /** The start decides, not the last report: otherwise the name would alternate while two sources run. */
    private static final String OF_INSTANCES =
            "select source, is_stopped::int as rank, started_at as at from {schema}.service_instance";

    private static final String OF_DECLARATIONS = "select source, 2 as rank, seen_at as at from {schema}.";

    private ApplicationName() {}

    /** Returns null if no table that the role may read has a source with a name. */
    static @Nullable String read(Service service) throws SQLException {
        var sources = new ArrayList<String>();
        service.inTransaction(bound -> {
            bound.query(IMPATIENT, row -> true);
            var tables = bound.query(
                    READABLE, row -> row.getString(1), service.store().schema());
            if (!tables.isEmpty()) sources.addAll(bound.query(newestOf(tables), row -> row.getString(1)));
            return 0;
        });
        var name = sources.isEmpty() ? "" : Sentences.shortened(in(sources.getFirst()), LONGEST);
        return name.isEmpty() ? null : name;
    }

    private static String newestOf(List<String> tables) {
        var records = tables.stream()
                .map(table -> table.equals("service_instance") ? OF_INSTANCES : OF_DECLARATIONS + table)
                .collect(Collectors.joining(" union all "));
        return "select left(source, 1000) from (" + records + ") records order by rank, at desc, source limit 1";
    }

    /** Returns the last part of the URI that can be a name; empty if there is none. */
    private static String in(String source) {
        if (source.startsWith(OWN_PREFIX)) return source.substring(OWN_PREFIX.length());
        var parts =
                source.split("[?#]", 2)[0].replaceFirst("^[^/]*//([^/]*@)?", "").split("[:/]", -1);
        for (var part : List.of(parts).reversed()) if (!NO_NAME.matcher(part).matches()) return part;
        return "";
    }
}
