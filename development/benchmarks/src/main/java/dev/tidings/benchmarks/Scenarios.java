package dev.tidings.benchmarks;

import dev.tidings.benchmarks.scenario.CommitToEffect;
import dev.tidings.benchmarks.scenario.Consume;
import dev.tidings.benchmarks.scenario.Drain;
import dev.tidings.benchmarks.scenario.EventAppends;
import dev.tidings.benchmarks.scenario.FourInstances;
import dev.tidings.benchmarks.scenario.HotKey;
import dev.tidings.benchmarks.scenario.KilledRelay;
import dev.tidings.benchmarks.scenario.MonitoringCost;
import dev.tidings.benchmarks.scenario.Once;
import dev.tidings.benchmarks.scenario.OutboxRate;
import dev.tidings.benchmarks.scenario.PostgresBacklog;
import dev.tidings.benchmarks.scenario.PostgresEffect;
import dev.tidings.benchmarks.scenario.PostgresHeld;
import dev.tidings.benchmarks.scenario.PostgresIdle;
import dev.tidings.benchmarks.scenario.Publish;
import dev.tidings.benchmarks.scenario.SagaTime;
import dev.tidings.benchmarks.scenario.Scenario;
import dev.tidings.benchmarks.scenario.Size;
import dev.tidings.benchmarks.scenario.WaitingSagas;
import dev.tidings.benchmarks.scenario.console.ConsoleCost;
import dev.tidings.benchmarks.scenario.kafka.BridgeBacklog;
import dev.tidings.benchmarks.scenario.kafka.BridgeEffect;
import dev.tidings.benchmarks.scenario.kafka.BridgeWaiting;
import dev.tidings.benchmarks.scenario.kafka.KafkaAvro;
import dev.tidings.benchmarks.scenario.kafka.KafkaBacklog;
import dev.tidings.benchmarks.scenario.kafka.KafkaConsume;
import dev.tidings.benchmarks.scenario.kafka.KafkaEffect;
import dev.tidings.benchmarks.scenario.kafka.KafkaWaiting;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The scenarios of the command line. */
record Scenarios(List<Scenario> usual, List<Scenario> onRequest) {

    /** The scenarios that run by default. */
    static final List<Scenario> USUAL = List.of(new Publish(), new Consume());

    static final List<Scenario> ON_REQUEST = List.of(
            new CommitToEffect(),
            new OutboxRate(),
            new Once(),
            new MonitoringCost(),
            new EventAppends(),
            new SagaTime(),
            new Drain(),
            new Size(),
            new WaitingSagas(),
            new PostgresEffect(),
            new HotKey(),
            new FourInstances(),
            new KilledRelay(),
            new PostgresIdle(),
            new PostgresBacklog(),
            new PostgresHeld(),
            new KafkaEffect(),
            new KafkaConsume(),
            new KafkaAvro(),
            new KafkaWaiting(),
            new KafkaBacklog(),
            new BridgeEffect(),
            new BridgeWaiting(),
            new BridgeBacklog(),
            new ConsoleCost());

    /**
     * Returns the scenarios in their own order, so that the expensive ones come last. Without names, returns the usual
     * ones.
     *
     * @throws IllegalArgumentException if a name is unknown
     */
    List<Scenario> named(List<String> names) {
        if (names.isEmpty()) return usual;
        Set<String> known = all().map(Scenario::name).collect(Collectors.toCollection(LinkedHashSet::new));
        for (var name : names)
            if (!known.contains(name))
                throw new IllegalArgumentException(
                        "Unknown scenario " + name + ". Choose from: " + String.join(", ", known) + ".");
        return all().filter(scenario -> names.contains(scenario.name())).toList();
    }

    List<Scenario> withGoals() {
        return all().filter(scenario -> !scenario.goals().isEmpty()).toList();
    }

    private Stream<Scenario> all() {
        return Stream.concat(usual.stream(), onRequest.stream());
    }

    /** Returns the lines at the end of {@code --help}. */
    String[] help() {
        var lines = new ArrayList<String>();
        lines.add("");
        lines.add("Scenarios that run by default:");
        for (var scenario : usual) lines.add(line(scenario.name(), scenario.description()));
        lines.add("Scenarios that run only if named:");
        for (var scenario : onRequest) lines.add(line(scenario.name(), scenario.description()));
        return lines.toArray(String[]::new);
    }

    private static String line(String name, String description) {
        return "  %-16s %s".formatted(name, description).replace("%", "%%");
    }
}
