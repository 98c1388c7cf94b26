package dev.tidings.e2e.boot;

import static java.util.stream.Collectors.joining;

import dev.tidings.e2e.upgrade.Tools;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A project with a few modules of Tidings, in this order.
 *
 * @param boot the version of Spring Boot's BOM; null for plain Java
 * @param modules without the prefix {@code tidings-}
 * @param others further dependencies, as {@code group:artifact[:version]}
 */
record SmallProject(@Nullable String boot, List<String> modules, List<String> others) {

    private static final Path SOURCES = Path.of("src/test/resources/dependencies");

    static SmallProject of(@Nullable String boot, String... modules) {
        return new SmallProject(boot, List.of(modules), List.of());
    }

    static Reactor resolve(String name, Collection<SmallProject> projects) throws IOException, InterruptedException {
        return resolve(name, projects, "");
    }

    /** Fails if a project's dependencies ask for two versions of one library. */
    static Reactor resolveConverging(String name, Collection<SmallProject> projects)
            throws IOException, InterruptedException {
        return resolve(name, projects, Files.readString(SOURCES.resolve("convergence.xml")));
    }

    private static Reactor resolve(String name, Collection<SmallProject> projects, String build)
            throws IOException, InterruptedException {
        var poms = new LinkedHashMap<String, String>();
        for (var project : projects) poms.put(project.name(), project.pom().replace("@build@", build));
        return new Reactor(Path.of("target/dependencies", name), poms);
    }

    SmallProject with(String... dependencies) {
        return new SmallProject(boot, modules, List.of(dependencies));
    }

    String name() {
        return (boot == null ? "plain" : boot) + "_" + String.join("_", modules) + (others.isEmpty() ? "" : "_more");
    }

    /** Returns what another project of the same reactor names to depend on this one. */
    String coordinates() {
        return "org.example:on-" + name() + ":1.0";
    }

    private String pom() throws IOException {
        var dependencies = new ArrayList<String>();
        for (var module : modules) dependencies.add("dev.tidings:tidings-" + module + ":@tidings@");
        dependencies.addAll(others);
        var bom = boot == null
                ? ""
                : Reactor.dependency("org.springframework.boot:spring-boot-dependencies:" + boot)
                        .replace("</version>", "</version><type>pom</type><scope>import</scope>");
        return Files.readString(SOURCES.resolve("pom.xml"))
                .replace("@name@", "on-" + name())
                .replace("@boms@", bom)
                .replace(
                        "@dependencies@",
                        dependencies.stream().map(Reactor::dependency).collect(joining()));
    }

    /** Compiles and runs a program of {@code src/test/resources/dependencies}, and returns its output. */
    String run(Reactor reactor, String program, String... arguments) throws IOException, InterruptedException {
        var directory = reactor.directoryOf(name());
        var classes = Files.createDirectories(directory.resolve("classes"));
        var classPath = new ArrayList<>(reactor.classPathOf(name()));
        Tools.compile(List.of(SOURCES.resolve(program + ".java")), classPath, classes, "--release", "25");
        classPath.add(classes.toString());
        var command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1", // runs too briefly for the second compiler
                "-cp",
                String.join(File.pathSeparator, classPath),
                "org.example." + program));
        command.addAll(List.of(arguments));
        var log = directory.resolve("application.log");
        Tools.succeeds(directory, log, command);
        return Files.readString(log);
    }

    @Override
    public String toString() {
        return name();
    }
}
