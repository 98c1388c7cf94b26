package dev.tidings.e2e.kubernetes;

import dev.tidings.fixtures.Checkout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The objects in {@code ops/kubernetes}, with the example of the secrets. */
final class Manifests {

    private static final List<JsonNode> ALL = read();

    private Manifests() {}

    static JsonNode of(String kind, String name) {
        return ALL.stream()
                .filter(each -> each.path("kind").asString().equals(kind)
                        && each.at("/metadata/name").asString().equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no " + kind + " is named " + name));
    }

    static List<JsonNode> containers(String kind, String name) {
        return of(kind, name).findValue("containers").valueStream().toList();
    }

    /** Returns the variables that a container gets, also from its secrets. */
    static Map<String, String> variables(JsonNode container) {
        var variables = new TreeMap<String, String>();
        for (var source : container.path("envFrom"))
            of("Secret", source.at("/secretRef/name").asString())
                    .path("stringData")
                    .forEachEntry((name, value) -> variables.put(name, value.asString()));
        for (var each : container.path("env"))
            variables.put(each.path("name").asString(), each.path("value").asString());
        return variables;
    }

    private static List<JsonNode> read() {
        var all = new ArrayList<JsonNode>();
        try (var files = Files.newDirectoryStream(Checkout.file("ops", "kubernetes"), "*.yaml*")) {
            for (var file : files)
                for (var each : new Yaml().loadAll(Files.readString(file)))
                    all.add(JsonMapper.shared().valueToTree(each));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return all;
    }
}
