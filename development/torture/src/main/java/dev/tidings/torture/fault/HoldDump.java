package dev.tidings.torture.fault;

import dev.tidings.torture.process.DatabaseProcess;
import dev.tidings.torture.world.World;
import java.time.Duration;

/** Simulates a dump of the database: a snapshot stays open, and locks keep all tables from being dropped. */
record HoldDump() implements DatabaseFault {

    private static final Duration OPEN = Duration.ofSeconds(15);

    @Override
    public String kind() {
        return "hold-dump";
    }

    @Override
    public ActiveFault strike(World world, DatabaseProcess database, String target) throws Exception {
        var dump = database.beginDump();
        return new ActiveFault(target, OPEN, dump::close);
    }
}
