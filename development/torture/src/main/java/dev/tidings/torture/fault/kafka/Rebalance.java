package dev.tidings.torture.fault.kafka;

import dev.tidings.torture.bank.WorkerSettings;
import dev.tidings.torture.fault.ActiveFault;
import dev.tidings.torture.fault.Side;
import dev.tidings.torture.world.World;
import java.time.Duration;
import java.util.Locale;
import java.util.random.RandomGenerator;
import org.apache.kafka.common.GroupType;

/**
 * Deploys one consumer after another with a group protocol, which stays for the later faults. Then a consumer is
 * killed and one is paused, each until its group has gone on without it.
 */
public record Rebalance(GroupType protocol) implements KafkaFault {

    private static final Duration UNTIL_THE_OWNERS_WORK = Duration.ofSeconds(2);

    @Override
    public String kind() {
        return "rebalance-" + word();
    }

    private String word() {
        return protocol.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public ActiveFault strike(World world, RandomGenerator random) throws Exception {
        var group = world.targets().led().queue();
        var admin = world.kafka().admin();
        awaitMembers(world, world.consumers().size());
        var before = admin.protocolOf(group);
        if (before != protocol)
            for (var consumer : world.consumers()) {
                consumer.keepOptions(WorkerSettings.withGroupProtocol(word()));
                consumer.stop();
                rebalanceTwice(world, consumer::start);
            }
        if (admin.protocolOf(group) != protocol)
            throw new IllegalStateException(group + " has not changed to the protocol " + word());

        var killed = Side.CONSUMER.one(world, random);
        killed.kill();
        rebalanceTwice(world, killed::start);
        var paused = Side.CONSUMER.one(world, random);
        paused.pause();
        rebalanceTwice(world, paused::goOn);
        var change = before == protocol ? "" : "changed the protocol, ";
        return ActiveFault.passing(change + "killed " + killed + ", paused " + paused);
    }

    private static void rebalanceTwice(World world, ActiveFault.Mending comeback) throws Exception {
        int all = world.consumers().size();
        try {
            awaitMembers(world, all - 1);
        } finally {
            comeback.mend();
        }
        awaitMembers(world, all);
    }

    private static void awaitMembers(World world, int members) throws InterruptedException {
        world.kafka().admin().awaitMembers(world.targets().led().queue(), members);
        Thread.sleep(UNTIL_THE_OWNERS_WORK);
    }
}
