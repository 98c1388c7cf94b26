package dev.tidings.torture.fault.rabbitmq;

import dev.tidings.torture.fault.ActiveFault;
import dev.tidings.torture.world.World;
import java.time.Duration;
import java.util.random.RandomGenerator;

/** The broker accepts no messages, because it reports a lack of memory or disk space. */
public record Alarm(String kind, String command, String low, String normal) implements RabbitFault {

    private static final Duration RINGS = Duration.ofSeconds(6);

    /** Requires more free space than any disk has. */
    public static final Alarm DISK = new Alarm("disk-alarm", "set_disk_free_limit", "10000GB", "50MB");

    public static final Alarm MEMORY = new Alarm("memory-alarm", "set_vm_memory_high_watermark", "0.00001", "0.4");

    @Override
    public ActiveFault strike(World world, RandomGenerator random) {
        var nodes = world.brokers().nodes();
        var node = nodes.get(random.nextInt(nodes.size()));
        node.ctl(command, low);
        return new ActiveFault(node.name(), RINGS, () -> node.ctl(command, normal));
    }
}
