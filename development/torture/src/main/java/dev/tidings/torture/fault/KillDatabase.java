package dev.tidings.torture.fault;

import dev.tidings.torture.process.DatabaseProcess;
import dev.tidings.torture.world.World;
import java.time.Duration;

/** SIGKILL to all processes of PostgreSQL. */
record KillDatabase() implements DatabaseFault {

    private static final Duration DOWN = Duration.ofSeconds(1);

    @Override
    public String kind() {
        return "kill-database";
    }

    @Override
    public ActiveFault strike(World world, DatabaseProcess database, String target) throws Exception {
        database.kill();
        return new ActiveFault(target, DOWN, database::start);
    }
}
