package dev.tidings.benchmarks.scenario.kafka;

import dev.tidings.benchmarks.contender.BenchException;
import dev.tidings.benchmarks.contender.Load;
import dev.tidings.benchmarks.contender.Place;
import dev.tidings.benchmarks.contender.kafka.TidingsOnKafka;
import dev.tidings.benchmarks.report.Measurement;
import dev.tidings.benchmarks.scenario.BenchPlan;
import dev.tidings.benchmarks.worker.WorkerProcess;
import dev.tidings.kafkaserver.KafkaCluster;
import dev.tidings.testkit.rabbit.FreePort;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.springframework.util.FileSystemUtils;

/** A private Kafka node. It creates the topics of all contenders, so that they have the same settings. */
final class KafkaStage implements AutoCloseable {

    /** By default, a confirmed record is on the disk, as in the topics that Tidings creates on one node. */
    private static final Map<String, String> DURABILITY =
            Map.of("flush.messages", System.getProperty("bench.kafka.flush.messages", "1"));

    private final Path directory;
    private final KafkaCluster cluster;
    private final Admin admin;
    private final int partitions;

    private KafkaStage(Path directory, KafkaCluster cluster, int partitions) {
        this.directory = directory;
        this.cluster = cluster;
        this.admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
        this.partitions = partitions;
    }

    /** The node gets the optimizing compiler, unless the plan has no warm-up. */
    static KafkaStage open(BenchPlan plan, int partitions, String... topics) throws Exception {
        var directory = Files.createTempDirectory("tidings-bench-kafka-");
        var node =
                KafkaCluster.at(directory, FreePort::take).settings(id -> Map.of("auto.create.topics.enable", "false"));
        if (plan.mostWarmUp() > 0) node.jvmOptions("-Xms1g", "-Xmx1g");
        var stage = new KafkaStage(directory, node.start(), partitions);
        // An interrupted benchmark must not leave its records on the disk.
        Runtime.getRuntime().addShutdownHook(new Thread(stage::close));
        try {
            stage.admin
                    .createTopics(Stream.of(topics)
                            .map(name -> new NewTopic(name, partitions, (short) 1).configs(DURABILITY))
                            .toList())
                    .all()
                    .get();
            return stage;
        } catch (ExecutionException e) {
            stage.close();
            throw e;
        }
    }

    URI uri() {
        return Place.kafkaAt(cluster.bootstrapServers());
    }

    String settings() {
        return "One Kafka node, topics with " + partitions + (partitions == 1 ? " partition" : " partitions") + " and "
                + DURABILITY;
    }

    /** Adds records to the topic {@link Load#EXCHANGE}. */
    void fill(int records) {
        TidingsOnKafka.fill(Place.of(uri()), records);
    }

    /** Lets the next consumer of {@link Load#QUEUE} read all records again. */
    void rewind() throws Exception {
        admin.alterConsumerGroupOffsets(Load.QUEUE, forEachPartition(new OffsetAndMetadata(0)))
                .all()
                .get();
    }

    /** Ends a worker's turn, and checks that it has handled this many records and committed the whole topic. */
    Measurement finish(WorkerProcess worker, int records) throws Exception {
        var measured = worker.until(records);
        if (measured.messages() != records)
            throw new BenchException(records + " records were published, " + measured.messages() + " handled.");
        var committed = admin.listConsumerGroupOffsets(Load.QUEUE)
                .partitionsToOffsetAndMetadata()
                .get();
        admin.listOffsets(forEachPartition(OffsetSpec.latest())).all().get().forEach((partition, end) -> {
            var reached = committed.get(partition);
            long left = end.offset() - (reached == null ? 0 : reached.offset());
            if (left != 0) throw new BenchException(left + " records of " + partition + " are not committed.");
        });
        return measured;
    }

    private <T> Map<TopicPartition, T> forEachPartition(T value) {
        var all = new HashMap<TopicPartition, T>();
        for (int i = 0; i < partitions; i++) all.put(new TopicPartition(Load.EXCHANGE, i), value);
        return all;
    }

    /** Idempotent. */
    @Override
    public synchronized void close() {
        admin.close(Duration.ZERO);
        cluster.close();
        FileSystemUtils.deleteRecursively(directory.toFile());
    }
}
