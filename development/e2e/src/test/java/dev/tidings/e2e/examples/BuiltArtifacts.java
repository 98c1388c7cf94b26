package dev.tidings.e2e.examples;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.tidings.e2e.upgrade.Tools;
import dev.tidings.fixtures.Checkout;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A local Maven repository with the library of this build, as {@code ./tidings install} would leave it. All other groups
 * are links into the user's repository. So nothing is downloaded twice, and an installed Tidings stays as it is.
 */
public final class BuiltArtifacts {

    private static final Pattern MODULE = Pattern.compile("<artifactId>tidings-(.+)</artifactId>");
    private static final Pattern VERSION = Pattern.compile("<version>(.+)</version>");

    /** The BOM names them, but they have no jar for applications. */
    private static final List<String> NO_LIBRARIES = List.of("bom", "cli");

    private BuiltArtifacts() {}

    /**
     * Replaces a directory by such a repository, and returns its path for {@code -Dmaven.repo.local}. The modules must be
     * packaged, as in {@code mvn verify}.
     */
    public static Path installIn(Path directory) throws IOException, InterruptedException {
        return installExcept(NO_LIBRARIES, directory);
    }

    /** Like {@link #installIn}, with the jar of the operator's tool. */
    public static Path installWithToolIn(Path directory) throws IOException, InterruptedException {
        return installExcept(List.of("bom"), directory);
    }

    private static Path installExcept(List<String> leftOut, Path directory) throws IOException, InterruptedException {
        var repository = Tools.emptied(directory);
        link(Tools.REPOSITORY, repository, "dev");
        link(Tools.REPOSITORY.resolve("dev"), repository.resolve("dev"), "tidings");

        var bom = Checkout.ROOT.resolve("library/bom/pom.xml");
        var version = version();
        var modules = firstGroups(MODULE, bom).stream()
                .filter(module -> !leftOut.contains(module))
                .toList();
        Files.copy(bom, place(repository, "bom", version, "pom"));
        try (var lock = FileChannel.open(Path.of("target", "flatten.lock"), CREATE, WRITE)) {
            lock.lock(); // tests run in several JVMs
            var log = repository.resolve("flatten.log");
            var projects = "--projects=:tidings-" + String.join(",:tidings-", modules);
            Tools.maven(Checkout.ROOT, repository, log, "-Prelease", projects, "flatten:flatten");
            for (var module : modules) install(module, version, repository);
        }
        return repository;
    }

    public static String version() throws IOException {
        return firstGroups(VERSION, Checkout.ROOT.resolve("library/bom/pom.xml"))
                .getFirst();
    }

    private static void install(String module, String version, Path repository) throws IOException {
        var target = Checkout.module(module).resolve("target");
        var installed = place(repository, module, version, "jar");
        var jar = target.resolve(installed.getFileName());
        if (!Files.exists(jar)) throw new IllegalStateException(jar + " is missing. Run this test with ./tidings test");
        Files.copy(jar, installed);
        Files.copy(target.resolve(".flattened-pom.xml"), place(repository, module, version, "pom"));
    }

    private static Path place(Path repository, String module, String version, String extension) throws IOException {
        var artifact = "tidings-" + module;
        return Files.createDirectories(repository.resolve(Path.of("dev", "tidings", artifact, version)))
                .resolve(artifact + "-" + version + "." + extension);
    }

    private static void link(Path from, Path to, String except) throws IOException {
        Files.createDirectories(to);
        if (!Files.isDirectory(from)) return;
        try (var groups =
                Files.newDirectoryStream(from, group -> Files.isDirectory(group) && !group.endsWith(except))) {
            for (var group : groups) Files.createSymbolicLink(to.resolve(group.getFileName()), group.toAbsolutePath());
        }
    }

    private static List<String> firstGroups(Pattern pattern, Path file) throws IOException {
        return pattern.matcher(Files.readString(file))
                .results()
                .map(found -> found.group(1))
                .toList();
    }
}
