package dev.tidings.e2e.repository;

import dev.tidings.fixtures.GeneratedTable;
import dev.tidings.spring.TidingsAutoConfiguration;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Generates the reference of the properties from their metadata. */
class ConfigurationKeysTest {

    private static final String METADATA = "META-INF/spring-configuration-metadata.json";

    @Test
    void the_reference_lists_every_key_with_its_default() throws IOException {
        var table = new GeneratedTable("Key", "Meaning");
        keysOfTheCode().forEach((key, meaning) -> table.row("`" + key + "`", meaning));

        table.verify("configuration.md");
    }

    /** Reads the files of all jars, and keeps only Tidings' keys. */
    private static Map<String, String> keysOfTheCode() throws IOException {
        var keys = new TreeMap<String, String>();
        var files = TidingsAutoConfiguration.class.getClassLoader().getResources(METADATA);
        while (files.hasMoreElements()) {
            try (var file = files.nextElement().openStream()) {
                for (var property :
                        JsonMapper.shared().readTree(file).path("properties").values()) {
                    var name = property.path("name").asString();
                    if (name.startsWith("tidings.")) keys.put(name, meaningOf(property));
                }
            }
        }
        return keys;
    }

    /** The metadata has code in single quotes. */
    private static String meaningOf(JsonNode property) {
        var text = property.path("description").asString().replaceAll("(?<!\\w)'([^']+)'", "`$1`");
        var value = property.path("defaultValue").asString("");
        return value.isEmpty() ? text : text + " Default: `" + value + "`.";
    }
}
