package dev.tidings.e2e.upgrade;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;
import org.springframework.util.FileSystemUtils;

/** Runs git, Maven and the compiler. */
public final class Tools {

    /** The current Tidings, its dependencies and these tests. */
    public static final List<String> CLASS_PATH =
            List.of(System.getProperty("java.class.path").split(File.pathSeparator));

    /** The local repository of the Maven that runs the tests. Surefire sets the property. */
    public static final Path REPOSITORY =
            Path.of(System.getProperty("localRepository", System.getProperty("user.home") + "/.m2/repository"));

    private Tools() {}

    public static boolean succeeds(Path directory, Path log, List<String> command)
            throws IOException, InterruptedException {
        var builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().merge("MAVEN_OPTS", " -XX:TieredStopAtLevel=1", String::concat);
        var process = builder.start();
        try {
            return process.waitFor() == 0;
        } finally {
            process.destroy();
        }
    }

    public static void maven(Path project, Path repository, Path log, String... arguments)
            throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of("mvn", "-B", "-ntp", "-Dmaven.repo.local=" + repository));
        command.addAll(List.of(arguments));
        if (!succeeds(project, log, command))
            throw new AssertionError("Maven failed in " + project + ":\n" + Files.readString(log, ISO_8859_1));
    }

    public static void compile(List<Path> sources, List<String> classPath, Path classes, String... more)
            throws IOException {
        var options = new ArrayList<>(List.of(
                "-proc:none",
                "-parameters",
                "-d",
                classes.toString(),
                "-cp",
                String.join(File.pathSeparator, classPath)));
        options.addAll(List.of(more));
        var compiler = ToolProvider.getSystemJavaCompiler();
        var errors = new StringWriter();
        try (var files = compiler.getStandardFileManager(null, null, UTF_8)) {
            if (!compiler.getTask(errors, files, null, options, null, files.getJavaFileObjectsFromPaths(sources))
                    .call()) throw new AssertionError("The sources do not compile:\n" + errors);
        }
    }

    static List<Path> files(Path directory, String suffix) throws IOException {
        try (var all = Files.walk(directory)) {
            return all.filter(
                            file -> Files.isRegularFile(file) && file.toString().endsWith(suffix))
                    .sorted()
                    .toList();
        }
    }

    public static Path emptied(Path directory) throws IOException {
        FileSystemUtils.deleteRecursively(directory);
        return Files.createDirectories(directory).toAbsolutePath();
    }
}
