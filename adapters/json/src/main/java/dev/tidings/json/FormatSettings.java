package dev.tidings.json;

import dev.tidings.Limits;
import dev.tidings.spi.MessageTypes;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.json.JsonMapper;

/**
 * The application's choices for a format.
 *
 * @param eventMapper null for the {@link TolerantMapper}
 */
record FormatSettings(
        JsonMapper mapper,
        Limits limits,
        MessageTypes eventClasses,
        @Nullable EventMapper eventMapper,
        boolean logsNulls) {

    FormatSettings mapping(MessageTypes declared) {
        return new FormatSettings(mapper, limits, declared, eventMapper, logsNulls);
    }

    FormatSettings with(EventMapper chosen) {
        return new FormatSettings(mapper, limits, eventClasses, chosen, logsNulls);
    }

    FormatSettings loggingNulls() {
        return new FormatSettings(mapper, limits, eventClasses, eventMapper, true);
    }

    /** @param stored never allows undeclared nulls, because its data must stay readable without the setting */
    MessageBinding messageBinding(DataBinding stored, JsonFactory factory) {
        var records = logsNulls ? new DataBinding(mapper, true) : stored;
        return new MessageBinding(
                records, new ReadBack(records, factory), classBinding(factory), logsNulls ? new NullLog() : null);
    }

    private @Nullable ClassBinding classBinding(JsonFactory factory) {
        if (eventClasses.all().isEmpty()) return null;
        var chosen = eventMapper == null ? TolerantMapper.of(mapper, eventClasses) : eventMapper;
        return new ClassBinding(eventClasses, chosen, factory, limits);
    }
}
