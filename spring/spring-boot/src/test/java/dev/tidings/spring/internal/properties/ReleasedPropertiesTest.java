package dev.tidings.spring.internal.properties;

import static org.assertj.core.api.Assertions.catchThrowable;

import dev.tidings.fixtures.Surface;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** Configurations that follow the manual of a release keep working. Spring derives environment variables from the names. */
class ReleasedPropertiesTest {

    /** The compiler generates this file from the records to which Spring binds. */
    private static final Path METADATA = Path.of("target/classes/META-INF/spring-configuration-metadata.json");

    @Test
    void released_properties_keep_their_names_and_defaults() throws Exception {
        var surface = new Surface("properties");

        for (var property : JsonMapper.shared().readTree(METADATA).path("properties")) {
            var name = property.path("name").asString();
            surface.add(name);
            if (property.has("defaultValue")) surface.add(name, "default=" + property.get("defaultValue"));
        }
        addEntries(surface, "tidings.events[]", EventProperties.class);
        addEntries(surface, "tidings.forward[]", ForwardProperties.class);
        // The settings of a subscription are keys of a map. The error for an unknown one lists them all.
        var refusal = catchThrowable(() -> new SubscriptionSettings(Map.of("unknown", "")).appliedTo(List.of()));
        Pattern.compile(" (\\.[a-z.-]*[a-z])")
                .matcher(String.valueOf(refusal))
                .results()
                .forEach(setting -> surface.add("tidings.subscriptions.<queue>", setting.group(1)));

        surface.assertKeepsReleases();
    }

    private static void addEntries(Surface surface, String list, Class<? extends Record> entry) {
        for (var key : entry.getRecordComponents())
            surface.add(list, key.getName().replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT));
    }
}
