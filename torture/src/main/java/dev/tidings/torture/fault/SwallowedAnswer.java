package dev.tidings.torture.fault;

import dev.tidings.torture.proxy.DroppableAnswer;
import dev.tidings.torture.proxy.FaultProxy;
import dev.tidings.torture.proxy.Protocol;
import dev.tidings.torture.world.World;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/** Drops one answer: a confirm, an ack, or the answer to a COMMIT. */
record SwallowedAnswer(DroppableAnswer prey) implements Fault {

    private static final Duration LONGEST_HUNT = Duration.ofSeconds(3);

    @Override
    public String kind() {
        return switch (prey) {
            case CONFIRM -> "lost-confirm";
            case ACK_OF_CONSUMER -> "lost-ack";
            case COMMIT_ANSWER -> "lost-commit";
        };
    }

    @Override
    public ActiveFault strike(World world, RandomGenerator random) throws InterruptedException {
        return strike(lines(world, random));
    }

    /** Tries one line after another, because a process that stands by gets no such answers. */
    ActiveFault strike(List<FaultProxy> lines) throws InterruptedException {
        for (var line : lines) {
            boolean caught = line.swallow(prey).await(LONGEST_HUNT.toMillis(), TimeUnit.MILLISECONDS);
            line.spare();
            if (caught) return ActiveFault.passing(line.name());
        }
        return ActiveFault.passing(lines.getLast().name() + " (there was none)");
    }

    private List<FaultProxy> lines(World world, RandomGenerator random) {
        return switch (prey) {
            case CONFIRM -> Lines.inTurn(world.workers(), Protocol.AMQP, random);
            case ACK_OF_CONSUMER -> Lines.inTurn(world.consumers(), Protocol.AMQP, random);
            case COMMIT_ANSWER -> Lines.inTurn(world.workers(), Protocol.POSTGRES, random);
        };
    }
}
