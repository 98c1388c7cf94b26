package dev.tidings.spring.internal.properties;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.tidings.Subscription;
import dev.tidings.internal.subscription.QueueSubscription;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** An IDE shows the settings that {@link SubscriptionSettings} really reads. */
class SubscriptionPropertiesTest {

    private static final String TYPE = SubscriptionProperties.class.getName();

    /** For each type, a value that no setting has by default. */
    private static final Map<String, String> SAMPLES = Map.ofEntries(
            entry("java.lang.Integer", "7"),
            entry("java.lang.Double", "1.0"),
            entry("java.lang.Boolean", "true"),
            entry("java.lang.String", "header:x"),
            entry("java.net.URI", "urn:shop"),
            entry("java.time.Duration", "90s"),
            entry("java.util.List<java.lang.String>", "a,b"),
            entry("dev.tidings.Ordering", "skip"));

    private final Map<String, JsonNode> settings = propertiesIn("spring/configuration-metadata/" + TYPE + ".json");

    @Test
    void the_metadata_leads_to_the_class_and_has_no_map_of_texts() {
        var properties = propertiesIn("spring-configuration-metadata.json");

        assertThat(properties)
                .hasEntrySatisfying(
                        "tidings.subscriptions",
                        property ->
                                assertThat(typeOf(property)).isEqualTo("java.util.Map<java.lang.String," + TYPE + ">"));
        assertThat(properties.values()).noneMatch(property -> typeOf(property).endsWith(",java.lang.String>"));
    }

    @Test
    void it_has_exactly_the_real_settings() {
        var refusal = catchThrowable(() -> with("unknown", ""));
        var real = Pattern.compile(" \\.([a-z.-]*[a-z])").matcher(String.valueOf(refusal));

        assertThat(real.results().map(setting -> setting.group(1)))
                .containsExactlyInAnyOrderElementsOf(settings.keySet());
    }

    @Test
    void each_setting_takes_a_value_of_its_type() {
        assertThat(settings)
                .allSatisfy((name, setting) -> assertThat(with(
                                name, name.equals("heal") ? "false" : String.valueOf(SAMPLES.get(typeOf(setting)))))
                        .as(name)
                        .isNotEqualTo(effectOf(Subscription.of("mails"))));
    }

    @Test
    void each_description_ends_with_the_real_default() {
        assertThat(settings).allSatisfy((name, setting) -> {
            var description = setting.path("description").asString();
            if (setting.has("defaultValue")) {
                var value = setting.path("defaultValue").asString();
                assertThat(description).endsWith(". Default: " + value + ".");
                assertThat(with(name, value)).as(name).isEqualTo(effectOf(Subscription.of("mails")));
            } else assertThat(description).containsPattern("\\. Default: \\D+\\.$");
        });
    }

    @Test
    void each_getter_repeats_the_description_of_its_field() throws IOException {
        var source = Files.readString(Path.of("src/main/java", TYPE.replace('.', '/') + ".java"))
                .replaceAll("\\s+(\\* )?", " ");

        assertThat(settings).allSatisfy((name, setting) -> {
            var getter = "(get|is)" + name.replaceAll(".*\\.|-", "");
            var javadoc = Pattern.quote("/** " + setting.path("description").asString() + " */");
            assertThat(source).containsPattern(javadoc + " public [^(]* (?i)" + getter + "\\(");
        });
    }

    private static List<@Nullable Object> with(String setting, String value) {
        return effectOf(new SubscriptionSettings(Map.of("mails." + setting, value))
                .appliedTo(List.of(Subscription.of("mails")))
                .getFirst());
    }

    private static List<@Nullable Object> effectOf(Subscription subscription) {
        var queue = QueueSubscription.from(subscription);
        var retry = queue.backoff();
        return Arrays.<@Nullable Object>asList(
                queue.concurrency(),
                queue.maxPerSecond(),
                queue.batch(),
                queue.isOnce(),
                queue.isOnPlatformThreads(),
                queue.ordering(),
                queue.timeout(),
                queue.ageBudget(),
                queue.identity(),
                queue.bareRules(),
                List.of(retry.attempts(), retry.immediate()),
                List.of(retry.initial(), retry.max()),
                List.of(retry.multiplier(), retry.jitter()));
    }

    private static String typeOf(JsonNode property) {
        return property.path("type").asString();
    }

    private static Map<String, JsonNode> propertiesIn(String file) {
        var properties = new TreeMap<String, JsonNode>();
        for (var property : JsonMapper.shared()
                .readTree(Path.of("target/classes/META-INF", file))
                .path("properties")) properties.put(property.path("name").asString(), property);
        return properties;
    }
}
