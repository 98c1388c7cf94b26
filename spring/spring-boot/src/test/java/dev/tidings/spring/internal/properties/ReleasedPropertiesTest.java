package dev.tidings.spring.internal.properties;

import static org.assertj.core.api.Assertions.catchThrowable;

import dev.tidings.fixtures.Surface;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** Configurations that were written for a release keep working. Spring derives environment variables from the names. */
class ReleasedPropertiesTest {

    /** The compiler generates this file from the records to which Spring binds. */
    private static final Path METADATA = Path.of("target/classes/META-INF/spring-configuration-metadata.json");

    @Test
    void released_properties_keep_their_types_and_defaults() throws Exception {
        var surface = new Surface("properties");

        for (var property : JsonMapper.shared().readTree(METADATA).path("properties")) {
            var name = property.path("name").asString();
            if (name.equals("tidings.subscriptions")) continue;
            surface.add(name, property.path("type").asString().replaceAll("\\w+[.$]", ""));
            if (property.has("defaultValue")) surface.add(name, "default=" + property.get("defaultValue"));
        }
        // The metadata has another type for IDEs. A configuration depends on the type that Spring binds.
        var bound = TidingsProperties.class.getMethod("subscriptions").getGenericReturnType();
        surface.add("tidings.subscriptions", bound.getTypeName().replaceAll("\\w+\\.| ", ""));
        // The settings of a subscription are keys of a map. The error for an unknown one lists them all.
        var refusal = catchThrowable(() -> new SubscriptionSettings(Map.of("unknown", "")).appliedTo(List.of()));
        Pattern.compile(" (\\.[a-z.-]*[a-z])")
                .matcher(String.valueOf(refusal))
                .results()
                .forEach(setting -> surface.add("tidings.subscriptions.<queue>", setting.group(1)));

        surface.assertKeepsReleases();
    }
}
