package dev.tidings.e2e.trouble;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.fixtures.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/** Scrapes, one for each minute, on which Prometheus' own tool evaluates the shipped rules. */
final class Timeline {

    static final Path RULES = Checkout.file("ops", "prometheus", "rules.yml");

    private static final Pattern SAMPLE = Pattern.compile("(tidings_\\w+)(?:\\{(.*)})? (\\S+)");

    private final List<Map<String, String>> minutes = new ArrayList<>();
    private final List<Map<String, Object>> expectations = new ArrayList<>();

    /** Adds minutes that show these scrapes in turns. */
    Timeline lasts(int length, List<String> scrapes) {
        var parsed = scrapes.stream().map(Timeline::series).toList();
        for (int i = 0; i < length; i++) minutes.add(parsed.get(i % parsed.size()));
        return this;
    }

    private static Map<String, String> series(String scrape) {
        var series = new HashMap<String, String>();
        scrape.lines()
                .map(SAMPLE::matcher)
                .filter(sample -> sample.matches() && !sample.group(1).endsWith("_bucket"))
                .forEach(sample -> series.put(
                        sample.group(1) + "{job=\"mails\",instance=\"one\"," + Objects.toString(sample.group(2), "")
                                + "}",
                        sample.group(3)));
        return series;
    }

    /** Expects that the alert has fired without a break for the last five minutes. */
    Timeline thenFires(String alert) {
        var firing = "count_over_time(ALERTS{alertstate=\"firing\",alertname=\"" + alert + "\"}[299s])";
        return expect("max(" + firing + ")", List.of(Map.of("labels", "{}", "value", 5)));
    }

    Timeline thenNothingFires() {
        return expect("ALERTS{alertstate=\"firing\"}", List.of());
    }

    private Timeline expect(String query, List<Map<String, Object>> samples) {
        expectations.add(Map.of("expr", query, "eval_time", (minutes.size() - 1) + "m", "exp_samples", samples));
        return this;
    }

    void check(Path directory) throws IOException, InterruptedException {
        var input = minutes.stream()
                .flatMap(minute -> minute.keySet().stream())
                .distinct()
                .map(series -> Map.of("series", series, "values", values(series)))
                .toList();
        var test = Map.of("interval", "1m", "input_series", input, "promql_expr_test", expectations);
        var file = Files.createTempFile(directory, "rules-test", ".yml");
        // JSON is YAML.
        JsonMapper.shared().writeValue(file, Map.of("rule_files", List.of(RULES.toString()), "tests", List.of(test)));
        var tool = new ProcessBuilder("promtool", "test", "rules", file.toString())
                .redirectErrorStream(true)
                .start();
        var output = new String(tool.getInputStream().readAllBytes(), UTF_8);
        assertThat(tool.waitFor()).as(output).isZero();
    }

    /** Prometheus marks a series as stale when a scrape lacks it. */
    private String values(String series) {
        return minutes.stream()
                .map(minute -> minute.getOrDefault(series, "stale"))
                .collect(Collectors.joining(" "));
    }
}
