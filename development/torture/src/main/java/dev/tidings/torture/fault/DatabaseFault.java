package dev.tidings.torture.fault;

import dev.tidings.torture.process.DatabaseProcess;
import dev.tidings.torture.world.World;
import java.util.random.RandomGenerator;

/** A fault of a PostgreSQL server. By default it strikes the producers' or the consumers' server. */
public interface DatabaseFault extends Fault {

    /** @param target name of the server in the report */
    ActiveFault strike(World world, DatabaseProcess database, String target) throws Exception;

    @Override
    default ActiveFault strike(World world, RandomGenerator random) throws Exception {
        var side = Side.any(random);
        return strike(world, side.database(world.databases()), "database of the " + side.word() + "s");
    }
}
