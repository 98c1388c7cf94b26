package dev.tidings.testkit.internal.compatibility;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.StringJoiner;

/** The library in a built checkout of an earlier release, for runs beside the current code. */
public final class PreviousRelease {

    private static final String STARTER = "spring-boot-starter";

    private PreviousRelease() {}

    /**
     * Returns the class path of this JVM, with the release's library in front.
     *
     * @throws IllegalArgumentException if a jar is missing
     */
    public static String classPath(Path checkout) {
        var classPath = new StringJoiner(File.pathSeparator);
        for (var module : new String[] {"core", "json", "rabbitmq", "postgres"})
            classPath.add(jarIn(checkout.resolve(module).resolve("target")).toString());
        return classPath.add(System.getProperty("java.class.path")).toString();
    }

    /**
     * Like {@link #classPath}, for a Spring application. It leaves out the current starter, because Spring Boot reads
     * the {@code spring.factories} of every jar.
     */
    public static String classPathWithStarter(Path checkout) {
        var classPath = new StringJoiner(File.pathSeparator);
        for (var module : new String[] {"micrometer", STARTER})
            classPath.add(jarIn(checkout.resolve(module).resolve("target")).toString());
        for (var entry : classPath(checkout).split(File.pathSeparator, -1))
            if (!entry.contains("tidings-" + STARTER) && !entry.contains(File.separator + STARTER + File.separator))
                classPath.add(entry);
        return classPath.toString();
    }

    /** Like {@link #classPath}, with the adapter for Kafka, which came with preview 4. */
    public static String classPathWithKafka(Path checkout) {
        return jarIn(checkout.resolve("kafka").resolve("target")) + File.pathSeparator + classPath(checkout);
    }

    private static Path jarIn(Path target) {
        var problem = "--previous needs a built checkout, but there is no jar in " + target;
        try (var files = Files.list(target)) {
            return files.filter(file -> file.toString().matches(".*(SNAPSHOT|\\d)\\.jar"))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException(problem))
                    .toAbsolutePath();
        } catch (IOException e) {
            throw new IllegalArgumentException(problem, e);
        }
    }
}
