package dev.tidings.torture.fault;

import dev.tidings.torture.bank.Bank;
import dev.tidings.torture.world.World;

/** A fault that needs the tables or the processes of the transfers. */
interface BankFault extends Fault {

    @Override
    default boolean fits(World world) {
        return world.population() instanceof Bank;
    }
}
