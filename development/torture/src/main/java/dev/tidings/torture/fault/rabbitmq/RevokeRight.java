package dev.tidings.torture.fault.rabbitmq;

import dev.tidings.torture.fault.ActiveFault;
import dev.tidings.torture.world.World;
import java.time.Duration;
import java.util.random.RandomGenerator;

/** Revokes one permission of the services for a while: to declare a queue, publish to an exchange or read a queue. */
public record RevokeRight() implements RabbitFault {

    private static final Duration REVOKED = Duration.ofSeconds(8);
    private static final String EVERYTHING = ".*";

    @Override
    public String kind() {
        return "revoke-right";
    }

    @Override
    public boolean refusesMessages() {
        return true;
    }

    @Override
    public ActiveFault strike(World world, RandomGenerator random) {
        var brokers = world.brokers();
        var targets = world.targets();
        var target = switch (random.nextInt(3)) {
            case 0 -> {
                brokers.permit(allBut(targets.led().queue()), EVERYTHING, EVERYTHING);
                yield "configure " + targets.led().queue();
            }
            case 1 -> {
                brokers.permit(EVERYTHING, allBut(targets.unbound().exchange()), EVERYTHING);
                yield "write " + targets.unbound().exchange();
            }
            default -> {
                brokers.permit(
                        EVERYTHING, EVERYTHING, allBut(targets.duplicated().queue()));
                yield "read " + targets.duplicated().queue();
            }
        };
        return new ActiveFault(target, REVOKED, () -> brokers.permit(EVERYTHING, EVERYTHING, EVERYTHING));
    }

    /** Returns a regular expression that matches all other names. */
    private static String allBut(String name) {
        return "^(?!" + name.replace(".", "\\.") + "$).*";
    }
}
