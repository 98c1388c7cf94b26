package dev.tidings.torture.fault;

import dev.tidings.torture.bank.Obstacle;
import dev.tidings.torture.fault.kafka.AddPartition;
import dev.tidings.torture.fault.kafka.KillBusyConsumer;
import dev.tidings.torture.fault.kafka.LongFreeze;
import dev.tidings.torture.fault.kafka.NodeFault;
import dev.tidings.torture.fault.kafka.NodeFault.Role;
import dev.tidings.torture.fault.kafka.NodeFault.Signal;
import dev.tidings.torture.fault.kafka.Rebalance;
import dev.tidings.torture.fault.queues.DiskFull;
import dev.tidings.torture.fault.queues.LaggingQueues;
import dev.tidings.torture.fault.queues.OnQueueDatabase;
import dev.tidings.torture.fault.queues.RevokeTableRight;
import dev.tidings.torture.fault.queues.SilentQueues;
import dev.tidings.torture.fault.rabbitmq.Alarm;
import dev.tidings.torture.fault.rabbitmq.FullQueue;
import dev.tidings.torture.fault.rabbitmq.KillBroker;
import dev.tidings.torture.fault.rabbitmq.MoveLeader;
import dev.tidings.torture.fault.rabbitmq.PauseBroker;
import dev.tidings.torture.fault.rabbitmq.RevokeRight;
import dev.tidings.torture.proxy.Direction;
import dev.tidings.torture.proxy.DroppableAnswer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.apache.kafka.common.GroupType;

/** All kinds of faults. Add new classes to the list. */
public final class Faults {

    private static final List<Fault> ALL = List.of(
            new KillProcess(Side.PRODUCER),
            new KillProcess(Side.CONSUMER),
            new StopProcess(Side.PRODUCER),
            new StopProcess(Side.CONSUMER),
            new OnEitherBroker(new KillBroker(KillBroker.Which.LEADER), new NodeFault(Signal.KILL, Role.LEADER)),
            new KillBroker(KillBroker.Which.FOLLOWER),
            new OnEitherBroker(new KillBroker(KillBroker.Which.ALL), new NodeFault(Signal.KILL, Role.ALL_BROKERS)),
            new KillDatabase(),
            new PauseProcess(Side.PRODUCER),
            new PauseProcess(Side.CONSUMER),
            new OnEitherBroker(new PauseBroker(), new NodeFault(Signal.PAUSE, Role.BROKER)),
            new PauseDatabase(),
            new ResetConnections(),
            new FreezeLine(Direction.TO_CLIENT),
            new FreezeLine(Direction.TO_SERVER),
            new CutFrozenLine(),
            new SlowLine(),
            new SwallowedAnswer(DroppableAnswer.CONFIRM),
            new SwallowedAnswer(DroppableAnswer.ACK_OF_CONSUMER),
            new SwallowedAnswer(DroppableAnswer.COMMIT_ANSWER),
            Alarm.DISK,
            Alarm.MEMORY,
            new Unbind(),
            new FullQueue(),
            new MoveLeader(),
            new Duplicate(),
            new RevokeRight(),
            new HoldDump(),
            new Switchover(),
            new LaggingStandby(),
            new SilentLine(),
            new SilentProducers(),
            new InterruptSend(true, InterruptSend.Before.SEND),
            new InterruptSend(true, InterruptSend.Before.DELETE),
            new InterruptSend(false, InterruptSend.Before.SEND),
            new InterruptSend(false, InterruptSend.Before.DELETE),
            new RepeatPublish(),
            new LongPause(),
            new ChangeConcurrency(),
            new Obstruct(Obstacle.Kind.SLOW),
            new Obstruct(Obstacle.Kind.HANGING),
            new Obstruct(Obstacle.Kind.FAILING),
            new OnQueueDatabase("kill-queues", new KillDatabase()),
            new OnQueueDatabase("pause-queues", new PauseDatabase()),
            new OnQueueDatabase("dump-queues", new HoldDump()),
            new OnQueueDatabase("switchover-queues", new Switchover()),
            new LaggingQueues(),
            new SilentQueues(),
            new SwallowedAnswer(DroppableAnswer.ROW_OF_MESSAGE),
            new RevokeTableRight("revoke-publish", "insert on message"),
            new RevokeTableRight("revoke-ack", "delete on message"),
            new DiskFull(),
            new NodeFault(Signal.KILL, Role.CONTROLLER),
            new NodeFault(Signal.KILL, Role.COORDINATOR),
            new NodeFault(Signal.PAUSE, Role.CONTROLLER),
            new NodeFault(Signal.PAUSE, Role.COORDINATOR),
            new NodeFault(Signal.STOP, Role.BROKER),
            new Rebalance(GroupType.CLASSIC),
            new Rebalance(GroupType.CONSUMER),
            new KillBusyConsumer(),
            new LongFreeze(Side.PRODUCER, true),
            new LongFreeze(Side.PRODUCER, false),
            new LongFreeze(Side.CONSUMER, false),
            new AddPartition(),
            new EmptyBroker(),
            new StalledProducer());

    private Faults() {}

    public static List<Fault> all() {
        return ALL;
    }

    /** @param kinds separated by commas; may be empty */
    public static List<String> words(String kinds) {
        return kinds.isEmpty() ? List.of() : List.of(kinds.split(",", -1));
    }

    /** @throws IllegalArgumentException if a kind is unknown */
    public static List<Fault> named(Collection<String> kinds) {
        return kinds.stream().map(Faults::named).toList();
    }

    private static Fault named(String kind) {
        return ALL.stream()
                .filter(fault -> fault.kind().equals(kind))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown fault '" + kind + "'; choose from "
                        + ALL.stream().map(Fault::kind).collect(Collectors.joining(", "))));
    }

    /** Returns the kinds in random order, so that each strikes once before any strikes again. */
    public static List<Fault> round(List<Fault> kinds, Random random) {
        var round = new ArrayList<>(kinds);
        Collections.shuffle(round, random);
        return round;
    }
}
