package dev.tidings.torture.fault;

import dev.tidings.torture.bank.Producer;
import dev.tidings.torture.world.World;
import java.util.random.RandomGenerator;

/** A producer publishes its last events again with their ids, as it may do after an unknown outcome. */
record RepeatPublish() implements BankFault {

    @Override
    public String kind() {
        return "repeat-publish";
    }

    @Override
    public ActiveFault strike(World world, RandomGenerator random) {
        var producer = Side.PRODUCER.one(world, random);
        return ActiveFault.passing(ProducerCall.post(producer, Producer.REPEAT, "") + " events of " + producer.name());
    }
}
