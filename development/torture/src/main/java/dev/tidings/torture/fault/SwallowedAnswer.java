package dev.tidings.torture.fault;

import dev.tidings.torture.proxy.DroppableAnswer;
import dev.tidings.torture.proxy.FaultProxy;
import dev.tidings.torture.world.Transport;
import dev.tidings.torture.world.WorkerProcess;
import dev.tidings.torture.world.World;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/** Drops one answer: a confirm, an ack, a delivery, or the answer to a COMMIT. */
record SwallowedAnswer(DroppableAnswer prey) implements Fault {

    private static final Duration LONGEST_HUNT = Duration.ofSeconds(3);

    @Override
    public String kind() {
        return switch (prey) {
            case CONFIRM, ROW_OF_PUBLISH, PRODUCE_RESPONSE -> "lost-confirm";
            case ACK_OF_CONSUMER, STATEMENT_WITH_ACKS, OFFSET_COMMIT_REQUEST -> "lost-ack";
            case ROW_OF_MESSAGE -> "lost-delivery";
            case COMMIT_ANSWER -> "lost-commit";
        };
    }

    @Override
    public boolean fits(World world) {
        return prey != DroppableAnswer.ROW_OF_MESSAGE || world.uses(Transport.POSTGRES);
    }

    @Override
    public ActiveFault strike(World world, RandomGenerator random) throws InterruptedException {
        return strike(lines(world, random));
    }

    /** Tries one line after another, because a process that stands by gets no such answers. */
    ActiveFault strike(List<FaultProxy> lines) throws InterruptedException {
        for (var line : lines) {
            boolean caught =
                    line.swallow(prey.in(line.protocol())).await(LONGEST_HUNT.toMillis(), TimeUnit.MILLISECONDS);
            line.spare();
            if (caught) return ActiveFault.passing(line.name());
        }
        return ActiveFault.missed(lines.getLast().name() + " (there was none)");
    }

    private List<FaultProxy> lines(World world, RandomGenerator random) {
        return switch (prey) {
            case CONFIRM, ROW_OF_PUBLISH, PRODUCE_RESPONSE ->
                Lines.inTurn(world.workers(), WorkerProcess::toBroker, random);
            case ACK_OF_CONSUMER, STATEMENT_WITH_ACKS, OFFSET_COMMIT_REQUEST, ROW_OF_MESSAGE ->
                Lines.inTurn(world.consumers(), WorkerProcess::toBroker, random);
            case COMMIT_ANSWER -> Lines.inTurn(world.workers(), WorkerProcess::toDatabase, random);
        };
    }
}
