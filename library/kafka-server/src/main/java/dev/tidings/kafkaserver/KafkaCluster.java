package dev.tidings.kafkaserver;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Kafka nodes on 127.0.0.1. They end with this JVM at the latest. Thread-safe. */
public final class KafkaCluster implements AutoCloseable {
    private static final String HOST = "127.0.0.1";

    private final List<KafkaNode> nodes;

    private KafkaCluster(List<KafkaNode> nodes) {
        this.nodes = nodes;
    }

    /**
     * @param directory its folder {@code plugins} is on the class path of the nodes
     * @param ports gives a free port for the clients of each node, and then one for each controller
     */
    public static Builder at(Path directory, IntSupplier ports) {
        return new Builder(directory.toAbsolutePath(), ports);
    }

    public List<KafkaNode> nodes() {
        return nodes;
    }

    public String bootstrapServers() {
        return nodes.stream().map(node -> HOST + ":" + node.port()).collect(Collectors.joining(","));
    }

    /** Starts the nodes that do not run, and waits for all. */
    public void start() {
        nodes.forEach(KafkaNode::launch);
        nodes.forEach(KafkaNode::start);
    }

    /** Kills all nodes. Their data stays. */
    @Override
    public void close() {
        nodes.forEach(KafkaNode::kill);
    }

    /** Settings of a cluster. */
    public static final class Builder {
        private final Path directory;
        private final IntSupplier ports;
        private final List<Proxied> proxied = new ArrayList<>();
        private int size = 1;
        private String version = KafkaJars.VERSION;
        private IntFunction<Map<String, String>> more = id -> Map.of();
        private List<String> jvmOptions = List.of(
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-BytecodeVerificationRemote");

        private record Proxied(int node, String name, int port, int proxyPort) {}

        private Builder(Path directory, IntSupplier ports) {
            this.directory = directory;
            this.ports = ports;
        }

        /** Sets the number of nodes (default 1). Their ids begin with 0. */
        public Builder nodes(int size) {
            this.size = size;
            return this;
        }

        /** Sets the release of Kafka, in place of the system property {@code tidings.kafka.version}. */
        public Builder version(String version) {
            this.version = version;
            return this;
        }

        /** Adds or replaces settings, by the id of a node. Its listeners are {@code CLIENT} and {@code CONTROLLER}. */
        public Builder settings(IntFunction<Map<String, String>> more) {
            this.more = more;
            return this;
        }

        /** Adds a listener to a node that sends its clients to a proxy. All nodes need listeners of the same names. */
        public Builder proxied(int node, String name, int port, int proxyPort) {
            proxied.add(new Proxied(node, name, port, proxyPort));
            return this;
        }

        /** Replaces the options for a small heap and a quick start. */
        public Builder jvmOptions(String... options) {
            this.jvmOptions = List.of(options);
            return this;
        }

        public KafkaCluster start() {
            var clients = IntStream.generate(ports).limit(size).toArray();
            var controllers = IntStream.generate(ports).limit(size).toArray();
            var cluster = new KafkaCluster(IntStream.range(0, size)
                    .mapToObj(id -> node(id, clients[id], controllers))
                    .toList());
            try {
                cluster.start();
                return cluster;
            } catch (RuntimeException e) {
                cluster.close();
                throw e;
            }
        }

        private KafkaNode node(int id, int port, int[] controllers) {
            var home = directory.resolve("node-" + id);
            var settings = smallServer();
            settings.put("node.id", Integer.toString(id));
            settings.put("log.dirs", home.resolve("data").toString());
            settings.put("process.roles", "broker,controller");
            settings.put(
                    "listeners", "CLIENT://" + HOST + ":" + port + ",CONTROLLER://" + HOST + ":" + controllers[id]);
            settings.put("listener.security.protocol.map", "CLIENT:PLAINTEXT,CONTROLLER:PLAINTEXT");
            settings.put("inter.broker.listener.name", "CLIENT");
            settings.put("controller.listener.names", "CONTROLLER");
            settings.put(
                    "controller.quorum.voters",
                    IntStream.range(0, size)
                            .mapToObj(each -> each + "@" + HOST + ":" + controllers[each])
                            .collect(Collectors.joining(",")));
            for (var listener : proxied) if (listener.node() == id) add(listener, settings);
            settings.putAll(more.apply(id));
            return new KafkaNode(id, port, home, settings, new KafkaNode.Program(version, jvmOptions));
        }

        private static void add(Proxied listener, Properties settings) {
            var address = listener.name() + "://" + HOST + ":";
            settings.putIfAbsent("advertised.listeners", settings.getProperty("listeners"));
            append(settings, "listeners", address + listener.port());
            append(settings, "advertised.listeners", address + listener.proxyPort());
            append(settings, "listener.security.protocol.map", listener.name() + ":PLAINTEXT");
        }

        private static void append(Properties settings, String name, String value) {
            settings.put(name, settings.getProperty(name) + "," + value);
        }

        private Properties smallServer() {
            var settings = new Properties();
            for (var internal : List.of("offsets.topic", "transaction.state.log")) {
                settings.put(internal + ".replication.factor", Integer.toString(Math.min(size, 3)));
                settings.put(internal + ".num.partitions", Integer.toString(size));
            }
            settings.put("transaction.state.log.min.isr", "1");
            settings.put("group.initial.rebalance.delay.ms", "0");
            settings.put("log.cleaner.dedupe.buffer.size", "4194304");
            settings.put("log.index.size.max.bytes", "1048576");
            return settings;
        }
    }
}
