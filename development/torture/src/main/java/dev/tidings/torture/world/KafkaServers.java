package dev.tidings.torture.world;

import dev.tidings.kafkaserver.KafkaCluster;
import dev.tidings.kafkaserver.KafkaNode;
import dev.tidings.testkit.rabbit.FreePort;
import dev.tidings.torture.proxy.FaultProxy;
import dev.tidings.torture.proxy.Protocol;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;

/**
 * The nodes of Kafka. A client connects to the addresses that the nodes announce. So each node has a listener for each
 * process, which announces the proxy of that process.
 */
public final class KafkaServers implements QueueServer {

    private static final String HOST = "127.0.0.1:";

    /** The consumer protocol gets the times that Tidings gives the classic one, so that pauses outlast its sessions. */
    private static final Map<String, String> SETTINGS = Map.of(
            "group.consumer.session.timeout.ms", "10000",
            "group.consumer.min.session.timeout.ms", "10000",
            "group.consumer.heartbeat.interval.ms", "1000",
            "group.consumer.min.heartbeat.interval.ms", "1000",
            "auto.create.topics.enable", "false",
            "num.network.threads", "1");

    private final int consumers;
    private final List<Listener> listeners = new ArrayList<>();
    private final KafkaCluster cluster;
    private final KafkaAdmin admin;
    private final KafkaRecords records;
    private List<String> queues = List.of();

    private record Listener(int node, int process, int port, int proxyPort) {}

    KafkaServers(WorldSettings settings) {
        consumers = settings.consumers();
        var builder = KafkaCluster.at(settings.directory().resolve("kafka"), FreePort::take)
                .nodes(settings.nodes())
                .settings(node -> SETTINGS);
        for (int process = 0; process < settings.producers() + consumers; process++)
            for (int node = 0; node < settings.nodes(); node++) {
                var listener = new Listener(node, process, FreePort.take(), FreePort.take());
                listeners.add(listener);
                builder.proxied(node, "PROCESS" + process, listener.port(), listener.proxyPort());
            }
        cluster = builder.start();
        Runtime.getRuntime().addShutdownHook(new Thread(cluster::close)); // a paused node would stay
        admin = new KafkaAdmin(cluster.bootstrapServers());
        records = new KafkaRecords(cluster.bootstrapServers());
    }

    /** Returns the nodes in the order of their ids. */
    public List<KafkaNode> nodes() {
        return cluster.nodes();
    }

    public KafkaAdmin admin() {
        return admin;
    }

    /** Starts the nodes that are down. Returns when all replicas have caught up, and the leaders are spread again. */
    public void recover() {
        cluster.start();
        admin.restoreLeaders();
    }

    @Override
    public void prepare(Population population) {
        for (var queue : queues) if (isGroup(queue)) admin.awaitMembers(queue, 0);
        admin.deleteTopics(); // and with them the offsets
        queues = population.targets().all();
        // Tidings would create them only for its own messages, but the fault duplicate writes there too.
        for (var queue : queues) admin.createTopic(topicOf(queue), nodes().size());
    }

    @Override
    public FaultProxy proxy(String name, int process) throws IOException {
        var targets = new HashMap<Integer, IntSupplier>();
        for (var listener : listeners)
            if (listener.process() == process) targets.put(listener.proxyPort(), listener::port);
        return new FaultProxy(name, targets, Protocol.KAFKA);
    }

    @Override
    public URI uriThrough(FaultProxy proxy) {
        return URI.create(
                proxy.ports().stream().map(port -> HOST + port).collect(Collectors.joining(",", "kafka:", "")));
    }

    @Override
    public boolean hasAllQueues(List<String> wanted) {
        for (var queue : wanted) if (isGroup(queue)) admin.awaitMembers(queue, consumers);
        return true;
    }

    @Override
    public Map<String, Long> depths() {
        var depths = new TreeMap<String, Long>();
        for (var queue : queues) depths.put(queue, admin.lag(queue, topicOf(queue)));
        return depths;
    }

    @Override
    public int duplicate(BoundQueue queue, int most) throws IOException, InterruptedException {
        return records.copy(queue, topicOf(queue.queue()), most);
    }

    @Override
    public Witness witness(BoundQueue queue) {
        return () -> records.repeatedIn(queue.exchange());
    }

    /** The topic is the queue. Its last record of each key is what a compaction keeps. */
    @Override
    public Tap tap(BoundQueue queue) {
        return new Tap() {
            @Override
            public void declare() {}

            @Override
            public List<byte[]> read() {
                return records.bodiesIn(queue.exchange());
            }

            @Override
            public void close() {}
        };
    }

    private static boolean isGroup(String queue) {
        return !queue.endsWith(".dlq");
    }

    private static String topicOf(String queue) {
        return "tidings.queue." + queue;
    }

    @Override
    public void close() {
        admin.close();
        cluster.close();
    }
}
