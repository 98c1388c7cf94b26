package dev.tidings.postgres.internal.monitoring;

import dev.tidings.internal.store.TrendRecords;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** Rows of the {@link #TABLES}. One call of {@code service_report} writes a whole report. */
public final class PostgresTrends implements TrendRecords {

    /** A service runs without rights on these tables. */
    public static final List<String> TABLES = List.of("service_instance", "service_trend");

    private static final String REPORT = "select {schema}.service_report(?::jsonb, ?::jsonb)";

    private final Database database;
    private final Schema schema;

    public PostgresTrends(Database database, Schema schema) {
        this.database = database;
        this.schema = schema;
    }

    @Override
    public void report(Instance instance, long number, List<Measurement> measurements, boolean isLast) {
        var row = JsonNodeFactory.instance
                .objectNode()
                .put("name", instance.name())
                .put("source", instance.source().toString())
                .put("host", instance.host())
                .put("tidings_version", instance.tidingsVersion())
                .put("application_version", instance.applicationVersion())
                .put("report", number)
                .put("is_stopped", isLast);
        instance.queues().forEach(row.putArray("queues")::add);
        database.ask(connection -> {
            try (var statement = connection.prepareStatement(schema.in(REPORT))) {
                statement.setString(1, row.toString());
                statement.setString(2, json(measurements).toString());
                return statement.execute();
            }
        });
    }

    private static ArrayNode json(List<Measurement> measurements) {
        var all = JsonNodeFactory.instance.arrayNode();
        for (var each : measurements) {
            var queues = all.addObject().put("ago_ms", each.ago().toMillis()).putObject("queues");
            each.queues().forEach((queue, count) -> {
                var figures = queues.putObject(queue)
                        .put("handled", count.handled())
                        .put("failed", count.failed())
                        .put("parked", count.parked());
                if (count.oldest() != null)
                    figures.put("oldest_ms", count.oldest().toMillis());
            });
        }
        return all;
    }
}
