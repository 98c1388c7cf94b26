package dev.tidings.torture.change;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.torture.ledger.Violation;
import dev.tidings.torture.report.Progress;
import dev.tidings.torture.world.Transport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The counts and the violations of a torture of changes. Thread-safe. */
public final class ChangeReport {

    private final String heading;
    private final Progress progress;
    private final Map<String, Map<String, Integer>> counts = new TreeMap<>(); // guarded by this
    private final List<Violation> violations = new ArrayList<>(); // guarded by this

    ChangeReport(long seed, Transport transport, Progress progress) {
        this.heading = line("commit", commit()) + line("seed", seed) + line("transport", word(transport));
        this.progress = progress;
    }

    private static String commit() {
        try (var answer = new ProcessBuilder("git", "describe", "--always", "--dirty", "--exclude=*")
                .start()
                .inputReader(UTF_8)) {
            return Objects.requireNonNullElse(answer.readLine(), "unknown");
        } catch (IOException e) {
            return "unknown";
        }
    }

    void say(String line) {
        progress.say(line);
    }

    synchronized void count(String group, Object kind, int number) {
        counts.computeIfAbsent(group, unused -> new TreeMap<>()).merge(word(kind), number, Integer::sum);
    }

    synchronized void add(String service, Violation violation) {
        violations.add(new Violation(violation.check(), service + ": " + violation.what()));
    }

    public synchronized List<Violation> violations() {
        return List.copyOf(violations);
    }

    public synchronized String text() {
        var text = new StringBuilder(heading);
        counts.forEach((group, kinds) -> text.append(line(
                group,
                kinds.entrySet().stream()
                        .map(each -> each.getValue() + " " + each.getKey())
                        .collect(Collectors.joining(", ")))));
        text.append(line("violations", violations.size()));
        for (var each : violations) text.append(line("", each));
        return text.toString();
    }

    private static String line(String label, Object value) {
        return "%-11s %s%n".formatted(label, value);
    }

    private static String word(Object kind) {
        return kind.toString().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
