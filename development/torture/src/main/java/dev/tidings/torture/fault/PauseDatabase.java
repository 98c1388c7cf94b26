package dev.tidings.torture.fault;

import dev.tidings.torture.process.DatabaseProcess;
import dev.tidings.torture.world.World;
import java.time.Duration;

/** SIGSTOP to all processes of PostgreSQL: connections stay open without answers. Leases expire meanwhile. */
record PauseDatabase() implements DatabaseFault {

    private static final Duration STOPPED = Duration.ofSeconds(8);

    @Override
    public String kind() {
        return "pause-database";
    }

    @Override
    public ActiveFault strike(World world, DatabaseProcess database, String target) throws Exception {
        database.pause();
        return new ActiveFault(target, STOPPED, database::goOn);
    }
}
