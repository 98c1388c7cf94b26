package dev.tidings.postgres.internal.outbox;

import dev.tidings.AttributeRules;
import dev.tidings.Correlation;
import dev.tidings.MessageProperties;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** The headers of a stored outgoing message. The trace context has two columns, and the others share one, as JSON. */
final class OutboxHeaders {

    private OutboxHeaders() {}

    /** Returns the value of the column {@code headers}; null if there are none. Headers of a pending message are texts. */
    static @Nullable String json(MessageProperties properties) {
        var others = new TreeMap<String, String>();
        properties.headers().forEach((name, value) -> {
            if (!AttributeRules.isTrace(name)) others.put(name, (String) value);
        });
        return others.isEmpty() ? null : JsonMapper.shared().writeValueAsString(others);
    }

    static Map<String, Object> in(ResultSet row) throws SQLException {
        var headers = new HashMap<String, Object>();
        var parent = row.getString("traceparent");
        var state = row.getString("tracestate");
        var others = row.getString("headers");
        if (parent != null) headers.put(Correlation.TRACEPARENT, parent);
        if (parent != null && state != null) headers.put(Correlation.TRACESTATE, state);
        if (others != null)
            JsonMapper.shared().readTree(others).forEachEntry((name, value) -> headers.put(name, value.asString("")));
        return headers;
    }
}
