package dev.tidings.torture.change;

import dev.tidings.torture.bank.WorkerSettings;
import dev.tidings.torture.process.DatabaseProcess;
import dev.tidings.torture.world.BoundQueue;
import dev.tidings.torture.world.Databases;
import dev.tidings.torture.world.Population;
import dev.tidings.torture.world.Targets;
import dev.tidings.torture.world.WorldSettings;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The processes of a torture of changes. They begin without instances and queues.
 *
 * @param areBlind whether their stores hide what a service was
 */
record Hosts(boolean areBlind) implements Population {

    @Override
    public Targets targets() {
        var none = new BoundQueue("", "", "");
        return new Targets(none, none, none, List.of());
    }

    @Override
    public void prepare(Databases databases) {}

    @Override
    public List<Settler> producers(WorldSettings settings) {
        return List.of();
    }

    @Override
    public List<Settler> consumers(WorldSettings settings) {
        return IntStream.rangeClosed(1, settings.consumers())
                .mapToObj(number -> new Settler("host-" + number, true, this::launch))
                .toList();
    }

    private Launch launch(Surroundings surroundings, int port) {
        var words = new ArrayList<String>();
        // Each instance would have its own carrier threads. On shared ones, busy pools keep other instances waiting.
        words.add("-Djdk.virtualThreadScheduler.parallelism=16");
        if (areBlind) words.add("-D" + WorkerSettings.BUG + "=hidden-record");
        words.add(Host.class.getName());
        words.addAll(settings("host", surroundings.broker(), surroundings.database(), port)
                .words());
        return new Launch(Map.of(), words);
    }

    static WorkerSettings settings(String name, URI broker, DatabaseProcess database, int port) {
        var url = database.url() + "?user=" + database.user() + "&password=" + database.password();
        return new WorkerSettings(name, broker, url, port);
    }
}
