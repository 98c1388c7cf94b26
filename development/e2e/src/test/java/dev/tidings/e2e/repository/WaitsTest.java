package dev.tidings.e2e.repository;

import static dev.tidings.fixtures.Checkout.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.fixtures.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests must pass on slow machines, too. No limit on a wait may be shorter than the one in the parent POM:
 * {@code tests.patience} for a condition, {@code tests.longest} for a test. No test may assert a duration;
 * {@code ./tidings bench} measures those. Tests with simulated time are exempt.
 */
class WaitsTest {

    private static final String LENGTH = "(?:Duration\\.)?of(Millis|Seconds|Minutes)\\(([\\d_]+)L?\\)";
    private static final Pattern CONSTANT = Pattern.compile("Duration (\\w+) = " + LENGTH);

    /** A limit as a Duration, or as the name of a constant. */
    private static final Pattern WITHIN =
            Pattern.compile("\\.(?:atMost|join|succeedsWithin|assertTimeout\\w*)\\(\\s*(?:" + LENGTH + "|(\\w+))[,)]");

    /** Ignores milliseconds, which are pauses instead of limits. */
    private static final Pattern NUMBER_AND_UNIT =
            Pattern.compile("\\.(?:atMost|get|await|waitFor|orTimeout|poll|tryAcquire|awaitTermination)"
                    + "\\(\\s*([\\d_]+)L?, (?:TimeUnit\\.)?(SECONDS|MINUTES)\\)");

    private static final Pattern CONFIRMS = Pattern.compile("waitForConfirmsOrDie\\(([\\d_]+)\\)");

    private static final Pattern TEST =
            Pattern.compile("@Timeout\\(\\s*(?:value = )?([\\d_]+)(?:, unit = (?:TimeUnit\\.)?(\\w+))?");

    private static final List<Pattern> NEVER = Stream.of(
                    "Duration\\.ofNanos\\(System\\.nanoTime\\(\\) - \\w+\\)\\)\\s*\\.is(?:LessThan|Between)",
                    "[tT]ook[\\w()]*\\)\\s*\\.is(?:LessThan|Between)")
            .map(Pattern::compile)
            .toList();

    @Test
    void no_test_has_a_shorter_limit_than_the_pom() throws IOException {
        var patience = ofPom("tests.patience");
        var longest = ofPom("tests.longest");
        var found = new ArrayList<String>();
        for (var source : sources()) {
            var text = Files.readString(source);
            var constants = constants(text);
            bounds(text, WITHIN)
                    .filter(bound -> within(bound, constants).compareTo(patience) < 0)
                    .forEach(bound -> found.add(told(source, bound)));
            bounds(text, NUMBER_AND_UNIT)
                    .filter(bound -> length(bound.group(2), bound.group(1)).compareTo(patience) < 0)
                    .forEach(bound -> found.add(told(source, bound)));
            bounds(text, CONFIRMS)
                    .filter(bound -> length("MILLIS", bound.group(1)).compareTo(patience) < 0)
                    .forEach(bound -> found.add(told(source, bound)));
            bounds(text, TEST)
                    .filter(bound -> length(bound.group(2) == null ? "SECONDS" : bound.group(2), bound.group(1))
                                    .compareTo(longest)
                            < 0)
                    .forEach(bound -> found.add(told(source, bound)));
        }
        assertThat(found).isEmpty();
    }

    @Test
    void no_test_asserts_how_long_something_takes() throws IOException {
        var found = new ArrayList<String>();
        for (var source : sources()) {
            var text = Files.readString(source);
            for (var pattern : NEVER) bounds(text, pattern).forEach(bound -> found.add(told(source, bound)));
        }
        assertThat(found).isEmpty();
    }

    private static Stream<MatchResult> bounds(String text, Pattern pattern) {
        return pattern.matcher(text).results();
    }

    private static String told(Path source, MatchResult bound) {
        return ROOT.relativize(source) + ": " + bound.group();
    }

    private static Map<String, Duration> constants(String text) {
        var constants = new HashMap<String, Duration>();
        bounds(text, CONSTANT).forEach(each -> constants.put(each.group(1), length(each.group(2), each.group(3))));
        return constants;
    }

    /** Assumes that all other expressions are long enough. */
    private static Duration within(MatchResult bound, Map<String, Duration> constants) {
        return bound.group(1) != null
                ? length(bound.group(1), bound.group(2))
                : constants.getOrDefault(bound.group(3), Duration.ofDays(1));
    }

    private static Duration length(String unit, String number) {
        long count = Long.parseLong(number.replace("_", ""));
        return switch (unit.toUpperCase(Locale.ROOT)) {
            case "MILLIS", "MILLISECONDS" -> Duration.ofMillis(count);
            case "SECONDS" -> Duration.ofSeconds(count);
            case "MINUTES" -> Duration.ofMinutes(count);
            default -> throw new IllegalArgumentException(unit);
        };
    }

    private static Duration ofPom(String property) throws IOException {
        var matcher = Pattern.compile("<" + Pattern.quote(property) + ">(\\d+)<")
                .matcher(Files.readString(ROOT.resolve("pom.xml")));
        assertThat(matcher.find()).as(property).isTrue();
        return length("SECONDS", matcher.group(1));
    }

    private static List<Path> sources() throws IOException {
        var all = new ArrayList<Path>();
        for (var module : Checkout.modules()) all.addAll(javaIn(module.resolve("src/test/java")));
        all.addAll(javaIn(Checkout.module("examples")));
        for (var shared : List.of("testkit", "fixtures"))
            all.addAll(javaIn(Checkout.module(shared).resolve("src/main/java")));
        assertThat(all).hasSizeGreaterThan(100);
        return all;
    }

    private static List<Path> javaIn(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) return List.of();
        try (var files = Files.walk(directory)) {
            return files.filter(file -> file.toString().endsWith(".java"))
                    .filter(file -> !file.endsWith("WaitsTest.java"))
                    .filter(file -> !file.toString().contains("simulation"))
                    .toList();
        }
    }
}
