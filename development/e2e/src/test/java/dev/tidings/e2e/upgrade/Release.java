package dev.tidings.e2e.upgrade;

import static org.junit.jupiter.api.Assumptions.abort;

import dev.tidings.fixtures.Checkout;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.TreeMap;

/**
 * A release, built from the git history into {@code target/releases}. Later runs reuse the build.
 *
 * @param modules the folders of the modules that the tests need
 */
record Release(String name, String commit, List<String> modules) {

    private static final List<String> OF_A_SERVICE = List.of("core", "json", "rabbitmq", "postgres");
    private static final Path BUILDS = Checkout.ROOT.resolve("target/releases");

    /** Has other packages and other tables. It shares only the broker with the current code. */
    static final Release FIRST = new Release("preview-1", "5072611", OF_A_SERVICE);

    /** The last release before the one stop. */
    static final Release SIXTH = inFolders("preview-6", "b5f83c70");

    /** Returns the releases between these two. */
    static List<Release> between() {
        return List.of(
                new Release("preview-2", "9e1fd961", OF_A_SERVICE),
                new Release("preview-3", "afad1c8e", OF_A_SERVICE),
                new Release("preview-4", "6f414867", List.of("core", "json", "rabbitmq", "postgres", "kafka")),
                inFolders("preview-5", "18ddc02a"));
    }

    /** From preview 5 on, the modules are in these folders. */
    private static Release inFolders(String name, String commit) {
        return new Release(
                name,
                commit,
                List.of("library/core", "adapters/json", "adapters/rabbitmq", "adapters/postgres", "adapters/kafka"));
    }

    /** Builds the release unless it is built. Without its commit, skips the test or, if releases are required, fails. */
    void build() throws IOException, InterruptedException {
        var lock = Files.createDirectories(BUILDS).resolve(name + ".lock");
        try (var channel = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            channel.lock(); // tests run in several JVMs
            var built = directory().resolve("built-" + String.join("-", modules).replace('/', '-'));
            if (Files.exists(built)) return;
            var log = BUILDS.resolve(name + ".log");
            unpack(directory(), log);
            // The first release has no property that turns Error Prone off.
            var pom = directory().resolve("pom.xml");
            Files.writeString(pom, Files.readString(pom).replaceAll("-Xplugin:ErrorProne[^<]*", "-proc:none"));
            Tools.maven(
                    directory(),
                    Tools.REPOSITORY,
                    log,
                    "--projects=" + String.join(",", modules),
                    "--also-make",
                    "-Dmaven.test.skip=true",
                    "-Dspotless.check.skip=true",
                    "-Denforcer.skip=true",
                    "-Dcyclonedx.skip=true",
                    "-DincludeScope=runtime",
                    "package",
                    "dependency:copy-dependencies");
            Files.createFile(built);
        }
    }

    private void unpack(Path directory, Path log) throws IOException, InterruptedException {
        var archive = Tools.emptied(directory).resolve("source.zip");
        if (!Tools.succeeds(Checkout.ROOT, log, List.of("git", "archive", "--output=" + archive, commit))) {
            var problem =
                    "Cannot read the release %s from the git history (%s). Use a full clone, or run: git fetch --unshallow"
                            .formatted(commit, Files.readString(log).strip());
            if (Boolean.getBoolean("tidings.releases.required")) throw new IllegalStateException(problem);
            System.err.println(problem);
            abort(problem);
        }
        try (var zip = FileSystems.newFileSystem(archive)) {
            for (var file : Tools.files(zip.getPath("/"), "")) {
                var copy = Path.of(directory.toString(), file.toString());
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
    }

    boolean hasAllTransports() {
        return !modules.equals(OF_A_SERVICE);
    }

    private Path directory() {
        return BUILDS.resolve(name);
    }

    /** Returns the jars that a service needs, with the dependencies in the versions of this release. */
    List<String> jars() throws IOException {
        var byName = new TreeMap<Path, String>();
        for (var module : modules) {
            var folder = directory().resolve(module);
            for (var jar : Tools.files(folder.resolve("target"), ".jar"))
                byName.putIfAbsent(jar.getFileName(), jar.toString());
        }
        return List.copyOf(byName.values());
    }
}
