package dev.tidings.micrometer;

import static dev.tidings.fixtures.Checkout.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Documentation, alerts and dashboards name existing metrics. */
class MetricNamesTest {

    private static List<String> metrics() {
        return Arrays.stream(MetricNames.class.getDeclaredFields())
                .map(MetricNamesTest::value)
                .filter(name -> name.startsWith("tidings.") || name.matches("messaging\\.(client|process)\\..*"))
                .toList();
    }

    private static String value(Field field) {
        try {
            return (String) field.get(null);
        } catch (IllegalAccessException e) {
            throw new AssertionError(e);
        }
    }

    private static List<String> found(String pattern, Path file) throws IOException {
        return Pattern.compile(pattern, Pattern.MULTILINE)
                .matcher(Files.readString(ROOT.resolve(file)))
                .results()
                .map(result -> result.group(1))
                .distinct()
                .toList();
    }

    @Test
    void the_page_lists_every_metric() throws IOException {
        assertThat(found("^\\| `([a-z]+\\.[a-z.]+)`", Path.of("docs", "reference", "metrics.md")))
                .containsExactlyInAnyOrderElementsOf(metrics());
    }

    @Test
    void the_on_call_page_explains_each_alert() throws IOException {
        assertThat(found("^## (Tidings\\w+)", Path.of("docs", "operations", "on-call.md")))
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(found("alert: (\\w+)", Path.of("ops", "prometheus", "rules.yml")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ops/prometheus/rules.yml", "ops/grafana/tidings.json"})
    void alerts_and_panels_name_existing_metrics(String file) throws IOException {
        var known = metrics().stream().map(name -> name.replace('.', '_')).toList();

        assertThat(found("\\b((?:tidings|messaging_client|messaging_process)_[a-z_]+)", Path.of(file)))
                .isNotEmpty()
                .allSatisfy(name -> assertThat(known).anyMatch(name::startsWith));
    }
}
