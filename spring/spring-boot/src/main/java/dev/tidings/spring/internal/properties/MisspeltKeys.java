package dev.tidings.spring.internal.properties;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;

/**
 * Warns of a key that is almost one of {@link TidingsProperties}, because Spring ignores it silently. Other unknown
 * keys below {@code tidings} may be the application's own.
 */
public final class MisspeltKeys {

    private static final Logger log = LoggerFactory.getLogger(MisspeltKeys.class);

    private static final ConfigurationPropertyName PREFIX = ConfigurationPropertyName.of("tidings");
    private static final int MOST_EDITS = 2;

    private MisspeltKeys() {}

    public static void warnOf(Environment environment) {
        var known = keysOf(PREFIX.toString(), TidingsProperties.class).toList();
        if (!(environment instanceof ConfigurableEnvironment configurable)) return;
        for (var source : ConfigurationPropertySources.from(configurable.getPropertySources()))
            if (source instanceof IterableConfigurationPropertySource names)
                names.stream().filter(PREFIX::isAncestorOf).forEach(name -> check(name.toString(), known));
    }

    private static Stream<String> keysOf(String key, Class<?> type) {
        if (!type.isRecord()) return Stream.of(key);
        return Stream.of(type.getRecordComponents())
                .flatMap(each ->
                        keysOf(key + "." + DataObjectPropertyName.toDashedForm(each.getName()), each.getType()));
    }

    private static void check(String key, List<String> known) {
        if (known.stream().anyMatch(each -> key.startsWith(each + "["))) return; // a part of a list's entry
        var nearest = known.stream()
                .min(Comparator.comparingInt(each -> edits(key, each)))
                .orElseThrow();
        int edits = edits(key, nearest);
        if (edits > 0 && edits <= MOST_EDITS)
            log.warn("{} is not a setting, and has no effect. Write {}", key, nearest);
    }

    /** Returns the Levenshtein distance of the letters, so that all spellings of a key and its indexes are equal. */
    private static int edits(String key, String other) {
        var from = letters(key);
        var to = letters(other);
        var row = IntStream.rangeClosed(0, to.length()).toArray();
        for (int i = 0; i < from.length(); i++) {
            var above = row.clone();
            row[0] = i + 1;
            for (int j = 0; j < to.length(); j++) {
                int replaced = above[j] + (from.charAt(i) == to.charAt(j) ? 0 : 1);
                row[j + 1] = Math.min(replaced, Math.min(row[j], above[j + 1]) + 1);
            }
        }
        return row[to.length()];
    }

    private static String letters(String key) {
        return key.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "");
    }
}
