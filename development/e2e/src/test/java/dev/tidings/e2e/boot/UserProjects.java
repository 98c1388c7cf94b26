package dev.tidings.e2e.boot;

import static java.util.stream.Collectors.joining;

import dev.tidings.e2e.upgrade.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/** Projects with Boot's parent that depend on the starter. */
final class UserProjects {

    private static final Path SOURCES = Path.of("src/test/resources/boot-versions");

    private final Reactor reactor;

    UserProjects(List<Boot> projects) throws IOException, InterruptedException {
        var poms = new LinkedHashMap<String, String>();
        for (var boot : projects) poms.put(boot.name(), pomOf(boot));
        // Test classes run side by side.
        reactor =
                new Reactor(Path.of("target/boot-versions", projects.getFirst().name()), poms);
    }

    Path directoryOf(Boot boot) {
        return reactor.directoryOf(boot.name());
    }

    /** Compiles the application against its version of Boot, and returns its class path. */
    List<String> build(Boot boot) throws IOException {
        var project = directoryOf(boot);
        var classes = Files.createDirectories(project.resolve("classes"));
        var classPath = new ArrayList<>(List.of(classes.toString()));
        classPath.addAll(reactor.classPathOf(boot.name()));
        var starts = Files.writeString(
                project.resolve("Starts.java"),
                Files.readString(SOURCES.resolve(boot.isOnKafka() ? "kafka/Starts.java" : "Starts.java"))
                        .replaceFirst("org.springframework.boot.autoconfigure.(amqp|kafka)", boot.details()));
        var sources = new ArrayList<>(List.of(starts));
        for (var name : List.of("Orders", "OrdersTest", "Parcels", "Security"))
            sources.add(SOURCES.resolve(name + ".java"));
        Tools.compile(sources, classPath, classes);
        Files.copy(SOURCES.resolve("application.properties"), classes.resolve("application.properties"));
        var migrations = Files.createDirectories(classes.resolve("db/migration"));
        for (var name : List.of("V1__orders.sql", "V2__seats.sql"))
            Files.copy(SOURCES.resolve(name), migrations.resolve(name));
        return classPath;
    }

    private static String pomOf(Boot boot) throws IOException {
        return Files.readString(SOURCES.resolve("pom.xml"))
                .replace("@boot@", boot.version())
                .replace("@name@", "on-" + boot.name())
                .replace(
                        "@dependencies@",
                        boot.dependencies().stream().map(Reactor::dependency).collect(joining("\n")));
    }
}
