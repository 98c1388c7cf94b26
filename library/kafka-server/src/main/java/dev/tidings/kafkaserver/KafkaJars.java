package dev.tidings.kafkaserver;

import static java.util.Objects.requireNonNull;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;

/** The class path of a server. Maven downloads it at the first use, into the checkout's {@code target/kafka}. */
final class KafkaJars {
    static final String VERSION = System.getProperty("tidings.kafka.version", "4.4.0");
    private static final String MIRROR_MAKER_VERSION = "4.4.0";
    private static final String COPY = "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies";
    private static final int LONGEST_DOWNLOAD_MINUTES = 15;

    private KafkaJars() {}

    static String classPath(String version) throws IOException, InterruptedException {
        return classPath("kafka_2.13", version, version);
    }

    static String classPathOfMirrorMaker() throws IOException, InterruptedException {
        return classPath("connect-mirror", MIRROR_MAKER_VERSION, MIRROR_MAKER_VERSION + "-mirror");
    }

    private static synchronized String classPath(String artifact, String version, String folder)
            throws IOException, InterruptedException {
        var own = ownCode();
        var directory =
                Files.createDirectories(targetAbove(own).resolve("kafka").resolve(folder));
        var jars = directory.resolve("lib");
        try (var lock =
                FileChannel.open(directory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock.lock(); // against other JVMs; it ends with the channel
            if (!Files.isDirectory(jars)) Files.move(download(artifact, version, directory), jars);
        }
        return jars + "/*" + File.pathSeparator + own;
    }

    private static Path ownCode() {
        return Path.of(URI.create(KafkaJars.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toString()));
    }

    private static Path targetAbove(Path code) {
        for (var above = code; above != null; above = above.getParent())
            if (Files.exists(above.resolve("library/kafka-server/pom.xml"))) return above.resolve("target");
        return Path.of("target").toAbsolutePath();
    }

    private static Path download(String artifact, String version, Path directory)
            throws IOException, InterruptedException {
        try (var pom = requireNonNull(KafkaJars.class.getResourceAsStream("server-pom.xml"))) {
            Files.write(directory.resolve("pom.xml"), pom.readAllBytes());
        }
        var log = directory.resolve("download.log");
        var command = new ProcessBuilder(
                        "mvn",
                        "-B",
                        COPY,
                        "-Dkafka.artifact=" + artifact,
                        "-Dkafka.version=" + version,
                        "-DoutputDirectory=partial")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        command.environment().put("JAVA_HOME", System.getProperty("java.home"));
        var maven = command.start();
        try {
            if (!maven.waitFor(LONGEST_DOWNLOAD_MINUTES, TimeUnit.MINUTES) || maven.exitValue() != 0)
                throw new IOException("Maven could not download Kafka " + version + ". See " + log);
            return directory.resolve("partial");
        } finally {
            maven.destroyForcibly();
        }
    }
}
