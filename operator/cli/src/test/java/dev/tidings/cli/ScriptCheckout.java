package dev.tidings.cli;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.fixtures.Checkout;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;

/**
 * A copy of the launcher's scripts with the real operator's tool, on a machine without Maven, servers or a package
 * manager. All its paths contain a space.
 */
final class ScriptCheckout {

    private static final String PROGRAMS =
            "awk bash cat chmod cp dirname env find grep gzip head mkdir mkfifo mktemp mv readlink rm sed tail tar tee";

    final Path machine;
    final Path root;
    final Path caller;
    final Map<String, String> environment = new HashMap<>();

    ScriptCheckout(Path directory) throws IOException {
        machine = directory.toRealPath().resolve("a machine");
        root = machine.resolve("checkout");
        caller = Files.createDirectories(machine.resolve("caller"));
        for (var name : List.of(
                "tidings",
                "scripts/tools.sh",
                "scripts/tests.sh",
                "scripts/checks.sh",
                "scripts/site.sh",
                "scripts/install.sh")) write("checkout/" + name, Files.readString(Checkout.file(name)));
        var servers = Files.readString(Checkout.file("scripts/servers.sh"));
        write("checkout/scripts/servers.sh", servers.replace("/usr/", "\"$HOME\"/usr/"));
        for (var name : List.of("pom.xml", ".mvn/maven.config", "operator/cli/pom.xml", "operator/cli/src/Source.java"))
            write("checkout/" + name, "");
        packageTool();
        var bin = Files.createDirectories(machine.resolve("bin"));
        for (var name : PROGRAMS.split(" ", -1))
            write("bin/" + name, "#!/bin/sh\nexec '" + installed(name) + "' \"$@\"");
        Files.createSymbolicLink(machine.resolve("link"), Path.of("checkout/tidings"));
        Files.createSymbolicLink(bin.resolve("tidings"), Path.of("../link"));
        environment.put("PATH", bin.toString());
        environment.put("HOME", machine.toString());
        environment.put("JAVA_HOME", System.getProperty("java.home"));
    }

    private static Path installed(String program) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .map(directory -> Path.of(directory, program))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(program + " is not on the PATH"));
    }

    private void packageTool() throws IOException {
        write("checkout/operator/cli/target/maven-archiver/pom.properties", "version=1\n");
        var classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(entry -> Path.of(entry).toUri().toString())
                .collect(joining(" "));
        var manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        manifest.getMainAttributes().putValue("Main-Class", Launcher.class.getName());
        manifest.getMainAttributes().putValue("Class-Path", classPath);
        new JarOutputStream(Files.newOutputStream(root.resolve("operator/cli/target/tidings-cli-1.jar")), manifest)
                .close();
    }

    /** Writes an executable file below {@link #machine}. */
    void write(String name, String text) throws IOException {
        var file = machine.resolve(name);
        Files.createDirectories(file.getParent());
        Files.setPosixFilePermissions(Files.writeString(file, text), PosixFilePermissions.fromString("rwx------"));
    }

    /** Installs a program {@code mvn} that notes its arguments and then runs these commands. */
    void maven(String commands) throws IOException {
        write("bin/mvn", "#!/bin/sh\nprintf '%s\\n' \"$@\" >\"$HOME/arguments\"\n" + commands);
    }

    List<String> mavenArguments() throws IOException {
        return Files.readAllLines(machine.resolve("arguments"));
    }

    /** Starts the launcher in the caller's directory, through two symbolic links. */
    Process start(String... arguments) throws IOException {
        var command = new ArrayList<>(List.of("../bin/tidings"));
        command.addAll(List.of(arguments));
        var builder = new ProcessBuilder(command)
                .directory(caller.toFile())
                .redirectErrorStream(true)
                .redirectOutput(machine.resolve("output").toFile());
        builder.environment().clear();
        builder.environment().putAll(environment);
        return builder.start();
    }

    String output() throws IOException {
        return Files.readString(machine.resolve("output"));
    }

    /** Returns the output, after it has checked the exit code. */
    String run(int exitCode, String... arguments) throws IOException, InterruptedException {
        int actual = start(arguments).waitFor();
        assertThat(actual).as("exit code after: %s", output()).isEqualTo(exitCode);
        return output();
    }
}
