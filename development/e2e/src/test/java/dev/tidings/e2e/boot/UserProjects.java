package dev.tidings.e2e.boot;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.e2e.upgrade.Tools;
import dev.tidings.fixtures.Checkout;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;

/**
 * Projects with Boot's parent that depend on the starter. Maven resolves them in one reactor with copies of Tidings'
 * POMs, so nothing is installed. The classes of Tidings then come from the running build.
 */
final class UserProjects {

    private static final Path SOURCES = Path.of("src/test/resources/boot-versions");
    private static final Pattern MODULE = Pattern.compile("<module>(.+)</module>");
    private static final Pattern VERSION = Pattern.compile("<version>(.+)</version>");

    private final Path directory;
    private final Path copies;

    UserProjects(List<Boot> projects) throws IOException, InterruptedException {
        // Test classes run side by side.
        directory = Tools.emptied(
                Path.of("target/boot-versions", projects.getFirst().name()));
        copies = directory.resolve("tidings");
        var parent = Files.readString(Checkout.ROOT.resolve("pom.xml"));
        Files.writeString(Files.createDirectory(copies).resolve("pom.xml"), parent);
        for (var module :
                MODULE.matcher(parent).results().map(found -> found.group(1)).toList())
            Files.copy(
                    Checkout.ROOT.resolve(module).resolve("pom.xml"),
                    Files.createDirectories(copies.resolve(module)).resolve("pom.xml"));
        Files.createDirectories(copies.resolve("operator/console/src/main/jte")); // jte's plug-in cannot be skipped
        var version =
                VERSION.matcher(parent).results().findFirst().orElseThrow().group(1);
        for (var boot : projects) writePom(boot, version);
        Files.writeString(directory.resolve("pom.xml"), """
                <project>
                  <modelVersion>4.0.0</modelVersion>
                  <groupId>org.example</groupId><artifactId>all</artifactId><version>1.0</version>
                  <packaging>pom</packaging>
                  <modules><module>tidings</module>%s</modules>
                </project>""".formatted(projects.stream()
                .map(boot -> "<module>" + boot.name() + "</module>")
                .collect(joining())));
        // Maven takes a module from the reactor only after the phase compile.
        Tools.maven(
                directory,
                Tools.REPOSITORY,
                directory.resolve("maven.log"),
                "--projects=" + projects.stream().map(Boot::name).collect(joining(",")),
                "--also-make",
                "-Dmaven.main.skip=true",
                "-Dmaven.resources.skip=true",
                "-Denforcer.skip=true",
                "-DincludeScope=runtime",
                "-Dmdep.outputFile=class-path.txt",
                "compile",
                "dependency:build-classpath");
    }

    Path directoryOf(Boot boot) {
        return directory.resolve(boot.name());
    }

    /** Compiles the application against its version of Boot, and returns its class path. */
    List<String> build(Boot boot) throws IOException {
        var project = directoryOf(boot);
        var classes = Files.createDirectories(project.resolve("classes"));
        var classPath = new ArrayList<>(List.of(classes.toString()));
        for (var entry :
                Files.readString(project.resolve("class-path.txt")).strip().split(File.pathSeparator, -1)) {
            var path = Path.of(entry);
            // The classes of a copy are in FOLDER/MODULE/target.
            if (path.startsWith(copies))
                classPath.addAll(classesOf(copies.relativize(path).getName(1).toString()));
            else classPath.add(entry);
        }
        var starts = Files.writeString(
                project.resolve("Starts.java"),
                Files.readString(SOURCES.resolve(boot.isOnKafka() ? "kafka/Starts.java" : "Starts.java"))
                        .replaceFirst("org.springframework.boot.autoconfigure.(amqp|kafka)", boot.details()));
        var sources = new ArrayList<>(List.of(starts));
        for (var name : List.of("Orders", "OrdersTest", "Parcels", "Security"))
            sources.add(SOURCES.resolve(name + ".java"));
        Tools.compile(sources, classPath, classes);
        Files.copy(SOURCES.resolve("application.properties"), classes.resolve("application.properties"));
        Files.copy(
                SOURCES.resolve("V1__orders.sql"),
                Files.createDirectories(classes.resolve("db/migration")).resolve("V1__orders.sql"));
        return classPath;
    }

    private void writePom(Boot boot, String tidings) throws IOException {
        Files.writeString(
                Files.createDirectory(directoryOf(boot)).resolve("pom.xml"),
                Files.readString(SOURCES.resolve("pom.xml"))
                        .replace("@boot@", boot.version())
                        .replace("@name@", "on-" + boot.name())
                        .replace(
                                "@dependencies@",
                                boot.dependencies().stream()
                                        .map(UserProjects::dependency)
                                        .collect(joining("\n")))
                        .replace("@tidings@", tidings));
    }

    private static String dependency(String coordinates) {
        var parts = coordinates.split(":", -1);
        return "<dependency><groupId>%s</groupId><artifactId>%s</artifactId>%s</dependency>"
                .formatted(parts[0], parts[1], parts.length > 2 ? "<version>" + parts[2] + "</version>" : "");
    }

    /** Returns the jar of a module, or its directories if the build has not packaged it. */
    private static List<String> classesOf(String module) {
        var found = Tools.CLASS_PATH.stream()
                .filter(entry -> entry.endsWith(".jar")
                        ? entry.matches(".*tidings-" + module + "-\\d[^/]*")
                        : StreamSupport.stream(
                                        Checkout.ROOT
                                                .relativize(Path.of(entry).toAbsolutePath())
                                                .spliterator(),
                                        false)
                                .anyMatch(Path.of(module)::equals))
                .toList();
        assertThat(found).as("classes of %s", module).isNotEmpty();
        return found;
    }
}
