package dev.tidings.benchmarks.report;

import com.rabbitmq.client.ConnectionFactory;
import com.sun.management.OperatingSystemMXBean;
import dev.tidings.Tidings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.springframework.amqp.rabbit.core.RabbitTemplate;

/**
 * The environment of a measurement. It contains nothing that identifies the machine or its user.
 *
 * @param cpu model of the CPU
 * @param cpus number of CPUs that this process may use
 */
public record Machine(String cpu, int cpus, long memoryBytes, String os, String jdk, Versions versions) {

    public static final String UNKNOWN = "unknown";

    /** Describes this machine. The system property {@code tidings.commit} gives the commit of Tidings. */
    public static Machine here(String rabbitMq) {
        var machine = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        return new Machine(
                value(Path.of("/proc/cpuinfo"), "model name", ":"),
                Runtime.getRuntime().availableProcessors(),
                machine.getTotalMemorySize(),
                system(),
                System.getProperty("java.vm.name") + " " + Runtime.version(),
                new Versions(
                        tidings(),
                        mavenVersion("amqp-client"),
                        UNKNOWN,
                        manifestVersion(RabbitTemplate.class),
                        rabbitMq));
    }

    /** Returns the text for a report. */
    public String text() {
        return String.join(
                System.lineSeparator(),
                cpu + ", " + cpus + " CPUs, " + Math.round(memoryBytes / (double) (1 << 30)) + " GiB, " + os,
                jdk,
                "Tidings " + versions.tidings() + ", amqp-client " + versions.amqpClient() + ", Spring AMQP "
                        + versions.springAmqp() + ", RabbitMQ " + versions.rabbitMq());
    }

    private static String system() {
        // The rest of a kernel's version may name the person who built it.
        var kernel = System.getProperty("os.name") + " "
                + System.getProperty("os.version").replaceFirst("-.*", "") + " "
                + System.getProperty("os.arch");
        var distribution = value(Path.of("/etc/os-release"), "PRETTY_NAME", "=");
        return distribution.equals(UNKNOWN) ? kernel : distribution.replace("\"", "") + ", " + kernel;
    }

    private static String tidings() {
        var commit = System.getProperty("tidings.commit", "");
        return manifestVersion(Tidings.class) + (commit.isEmpty() ? "" : " (" + commit + ")");
    }

    private static String manifestVersion(Class<?> type) {
        var version = type.getPackage().getImplementationVersion();
        return version == null ? UNKNOWN : version;
    }

    private static String mavenVersion(String artifact) {
        var place = "/META-INF/maven/com.rabbitmq/" + artifact + "/pom.properties";
        try (var file = ConnectionFactory.class.getResourceAsStream(place)) {
            if (file == null) return UNKNOWN;
            var properties = new Properties();
            properties.load(file);
            return properties.getProperty("version", UNKNOWN);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String value(Path file, String name, String separator) {
        if (!Files.isReadable(file)) return UNKNOWN;
        try (var lines = Files.lines(file)) {
            return lines.filter(line -> line.startsWith(name))
                    .map(line -> line.substring(line.indexOf(separator) + 1).strip())
                    .findFirst()
                    .orElse(UNKNOWN);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Versions of the measured software. {@code perfTest} is always unknown; it is a released JSON key. */
    record Versions(String tidings, String amqpClient, String perfTest, String springAmqp, String rabbitMq) {}
}
