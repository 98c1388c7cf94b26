package dev.tidings.kafkaserver;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Apache's MirrorMaker 2 in a process that ends with this JVM. It keeps the topics' names, and synchronizes all groups. */
public final class MirrorMaker implements AutoCloseable {

    private static final String SETTINGS = """
        clusters=source,target
        source->target.enabled=true
        replication.policy.class=org.apache.kafka.connect.mirror.IdentityReplicationPolicy
        sync.group.offsets.enabled=true
        offset.lag.max=0
        source.consumer.isolation.level=read_committed
        sync.group.offsets.interval.seconds=1
        emit.checkpoints.interval.seconds=1
        offset.flush.interval.ms=1000
        emit.heartbeats.enabled=false
        sync.topic.acls.enabled=false
        plugin.discovery=service_load
        offset.storage.partitions=1
        status.storage.partitions=1
        replication.factor=1
        checkpoints.topic.replication.factor=1
        heartbeats.topic.replication.factor=1
        offset-syncs.topic.replication.factor=1
        offset.storage.replication.factor=1
        status.storage.replication.factor=1
        config.storage.replication.factor=1
        """;

    private final Process process;

    /** Returns at once. The log is in the directory. */
    public MirrorMaker(Path directory, String source, String target, List<String> topics)
            throws IOException, InterruptedException {
        var file = Files.createDirectories(directory).resolve("mirror.properties");
        Files.writeString(
                file,
                SETTINGS
                        + "source.bootstrap.servers=%s%ntarget.bootstrap.servers=%s%nsource->target.topics=%s%n"
                                .formatted(source, target, String.join(",", topics)));
        this.process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx512m",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
                        "-cp",
                        KafkaJars.classPathOfMirrorMaker(),
                        MirrorMaker.class.getName(),
                        file.toString())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("mirror.log").toFile())
                .start();
    }

    public static void main(String[] arguments) throws ReflectiveOperationException {
        Thread.ofPlatform().daemon().start(NodeMain::endWithParent);
        Class.forName("org.apache.kafka.connect.mirror.MirrorMaker")
                .getMethod("main", String[].class)
                .invoke(null, (Object) arguments);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
