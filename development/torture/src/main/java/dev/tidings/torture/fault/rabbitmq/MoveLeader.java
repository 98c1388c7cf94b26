package dev.tidings.torture.fault.rabbitmq;

import dev.tidings.torture.fault.ActiveFault;
import dev.tidings.torture.world.World;
import java.util.random.RandomGenerator;

/** Moves the leader of a queue to another node. Its consumers move too, or are cancelled. */
public record MoveLeader() implements RabbitFault {

    @Override
    public String kind() {
        return "move-leader";
    }

    @Override
    public boolean fits(World world) {
        return RabbitFault.super.fits(world) && world.brokers().nodes().size() > 1;
    }

    @Override
    public ActiveFault strike(World world, RandomGenerator random) {
        var queue = world.targets().led();
        var leader = world.brokers().leader(queue);
        var others =
                world.brokers().nodes().stream().filter(node -> node != leader).toList();
        var next = others.get(random.nextInt(others.size()));
        var name = "'%2F_" + queue.queue() + "'";
        leader.ctl(
                "eval",
                "ra:transfer_leadership({" + name + ",'" + leader.name() + "'},{" + name + ",'" + next.name() + "'}).");
        return ActiveFault.passing(queue.queue() + " from " + leader.name() + " to " + next.name());
    }
}
