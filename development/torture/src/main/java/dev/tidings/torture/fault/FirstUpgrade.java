package dev.tidings.torture.fault;

import dev.tidings.postgres.PostgresStore;
import dev.tidings.torture.bank.Consumer;
import dev.tidings.torture.bank.Producer;
import dev.tidings.torture.world.World;
import java.util.List;
import java.util.random.RandomGenerator;

/** The first fault of a run that begins on an earlier release. Queues in PostgreSQL migrate when a process starts. */
record FirstUpgrade() implements BankFault {

    @Override
    public String kind() {
        return "upgrade";
    }

    @Override
    public ActiveFault strike(World world, RandomGenerator random) throws Exception {
        PostgresStore.of(world.databases().producers().dataSource(), Producer.ROLE)
                .migrate();
        PostgresStore.of(world.databases().consumers().dataSource(), Consumer.ROLE)
                .migrate();
        RollingUpgrade.deploy(world, List.of());
        return ActiveFault.passing("all tables and processes");
    }
}
