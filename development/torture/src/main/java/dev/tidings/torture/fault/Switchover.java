package dev.tidings.torture.fault;

import dev.tidings.torture.process.DatabaseProcess;
import dev.tidings.torture.process.Standby;
import dev.tidings.torture.world.World;
import java.time.Duration;

/** A standby takes the place of the primary without a loss, and gives it back. */
record Switchover() implements DatabaseFault {

    private static final Duration UNTIL_BACK = Duration.ofSeconds(3);

    @Override
    public String kind() {
        return "switchover";
    }

    @Override
    public ActiveFault strike(World world, DatabaseProcess database, String target) throws Exception {
        var standby = Standby.of(database, world.settings().directory());
        standby.switchOver();
        return new ActiveFault(target, UNTIL_BACK, () -> {
            try (standby) {
                standby.switchOver();
            }
        });
    }
}
