package dev.tidings.torture.fault;

import dev.tidings.torture.world.World;
import java.util.random.RandomGenerator;

/** A kind of fault, which is repaired after a while. Stateless. */
public interface Fault {

    /** Returns the name for {@code --faults}. */
    String kind();

    /** Returns whether the world has a target for this fault. */
    default boolean fits(World world) {
        return true;
    }

    /** Returns whether the broker refuses single messages. Relays retry them within a minute. */
    default boolean refusesMessages() {
        return false;
    }

    /** @param random chooses the target */
    ActiveFault strike(World world, RandomGenerator random) throws Exception;
}
