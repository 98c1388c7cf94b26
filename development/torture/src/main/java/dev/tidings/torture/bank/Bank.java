package dev.tidings.torture.bank;

import dev.tidings.postgres.Migrations;
import dev.tidings.torture.bug.SeededBug;
import dev.tidings.torture.world.Databases;
import dev.tidings.torture.world.Population;
import dev.tidings.torture.world.Targets;
import dev.tidings.torture.world.Transport;
import dev.tidings.torture.world.WorldSettings;
import java.net.URI;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The processes that transfer money.
 *
 * @param bug planted defect; empty for none
 * @param hasArchive whether the processes keep an archive
 */
public record Bank(String bug, boolean hasArchive) implements Population {

    public Bank(String bug) {
        this(bug, false);
    }

    @Override
    public Targets targets() {
        return new Targets(Queues.BOOKING, Queues.RECEIPTS, Queues.AUDIT, Queues.all());
    }

    @Override
    public List<String> queues(Transport transport) {
        var queues = new ArrayList<>(Queues.all());
        if (transport == Transport.POSTGRES) queues.addAll(List.of(Screening.SCREENING, Screening.JOURNAL));
        return queues;
    }

    @Override
    public void prepare(Databases databases) throws SQLException {
        new Accounts(databases).create(this::storeSchema);
    }

    private String storeSchema(String schema) {
        return SeededBug.planting(bug).schema().apply(Migrations.script(schema));
    }

    @Override
    public String queueSchema(String script) {
        return SeededBug.planting(bug).queueSchema().apply(script);
    }

    @Override
    public List<Settler> producers(WorldSettings settings) {
        return settlers(Producer.class, Producer.ROLE, settings.producers());
    }

    @Override
    public List<Settler> consumers(WorldSettings settings) {
        return settlers(Consumer.class, Consumer.ROLE, settings.consumers());
    }

    private List<Settler> settlers(Class<?> main, String role, int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(number -> role + "-" + number)
                .map(name -> new Settler(
                        name,
                        main == Producer.class,
                        (surroundings, port) -> launch(main, role, surroundings, new Door(name, port))))
                .toList();
    }

    private record Door(String name, int port) {}

    private Launch launch(Class<?> main, String role, Surroundings surroundings, Door door) {
        var words = new ArrayList<String>();
        if (!bug.isEmpty()) words.add("-D" + WorkerSettings.BUG + "=" + bug);
        if (hasArchive) words.add("-D" + WorkerSettings.ARCHIVE + "=true");
        words.add(main.getName());
        URI broker = surroundings.broker();
        var database = surroundings.database();
        var url = surroundings.jdbcUrl() + "?user=" + database.user() + "&password=" + database.password()
                + "&currentSchema=" + role;
        words.addAll(new WorkerSettings(door.name(), broker, url, door.port()).words());
        return new Launch(Map.of(), words);
    }
}
