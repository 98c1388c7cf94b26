package dev.tidings.e2e.boot;

import static java.util.stream.Collectors.joining;

import dev.tidings.e2e.examples.BuiltArtifacts;
import dev.tidings.e2e.upgrade.Tools;
import dev.tidings.fixtures.Checkout;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Projects that depend on Tidings. Maven resolves them in one reactor with copies of Tidings' POMs, so nothing is
 * installed. The classes of Tidings then come from the running build.
 */
final class Reactor {

    private final Path directory;
    private final Path copies;

    /** @param poms by the project's name. {@code @tidings@} in a POM stands for the version of this build */
    Reactor(Path place, Map<String, String> poms) throws IOException, InterruptedException {
        directory = Tools.emptied(place);
        copies = directory.resolve("tidings");
        Files.copy(Checkout.file("pom.xml"), Files.createDirectory(copies).resolve("pom.xml"));
        for (var module : Checkout.modules())
            Files.copy(
                    module.resolve("pom.xml"),
                    Files.createDirectories(copies.resolve(Checkout.ROOT.relativize(module)))
                            .resolve("pom.xml"));
        Files.createDirectories(copies.resolve("operator/console/src/main/jte")); // jte's plug-in cannot be skipped
        for (var pom : poms.entrySet())
            Files.writeString(
                    Files.createDirectory(directoryOf(pom.getKey())).resolve("pom.xml"),
                    pom.getValue().replace("@tidings@", BuiltArtifacts.version()));
        Files.writeString(directory.resolve("pom.xml"), """
                <project>
                  <modelVersion>4.0.0</modelVersion>
                  <groupId>org.example</groupId><artifactId>all</artifactId><version>1.0</version>
                  <packaging>pom</packaging>
                  <modules><module>tidings</module>%s</modules>
                </project>""".formatted(poms.keySet().stream()
                .map(name -> "<module>" + name + "</module>")
                .collect(joining())));
        // Maven takes a module from the reactor only after the phase compile.
        Tools.maven(
                directory,
                Tools.REPOSITORY,
                directory.resolve("maven.log"),
                "--projects=" + String.join(",", poms.keySet()),
                "--also-make",
                "-Dmaven.main.skip=true",
                "-Dmaven.resources.skip=true",
                "-Denforcer.skip=true",
                "-DincludeScope=runtime",
                "-Dmdep.outputFile=class-path.txt",
                "compile",
                "dependency:build-classpath");
    }

    /** @param coordinates {@code group:artifact[:version]} */
    static String dependency(String coordinates) {
        var parts = coordinates.split(":", -1);
        return "<dependency><groupId>%s</groupId><artifactId>%s</artifactId>%s</dependency>"
                .formatted(parts[0], parts[1], parts.length > 2 ? "<version>" + parts[2] + "</version>" : "");
    }

    Path directoryOf(String project) {
        return directory.resolve(project);
    }

    List<String> classPathOf(String project) throws IOException {
        return resolved(project)
                .map(path -> path.startsWith(copies) ? Checkout.ROOT.resolve(copies.relativize(path)) : path)
                .map(Path::toString)
                .toList();
    }

    /** Returns the artifact ids of all that a project gets. */
    List<String> artifactsOf(String project) throws IOException {
        // MODULE/target/classes, or ARTIFACT/VERSION/JAR
        return resolved(project)
                .map(path -> (path.startsWith(copies) ? "tidings-" : "") + path.getName(path.getNameCount() - 3))
                .toList();
    }

    private Stream<Path> resolved(String project) throws IOException {
        var entries = Files.readString(directoryOf(project).resolve("class-path.txt"));
        return Stream.of(entries.strip().split(File.pathSeparator, -1)).map(Path::of);
    }
}
