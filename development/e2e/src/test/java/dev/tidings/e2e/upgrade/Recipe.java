package dev.tidings.e2e.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.fixtures.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.util.FileSystemUtils;

/** The OpenRewrite recipe for source of the first release. */
final class Recipe {

    private static final Path FILE = Checkout.ROOT.resolve("compatibility/5072611/rewrite.yml");
    private static final Path GUIDE = Checkout.ROOT.resolve("docs/reference/from-preview-1.md");
    private static final Pattern COMMAND = Pattern.compile("(?s)\nmvn (.*?)\n```");
    private static final Pattern MOVE =
            Pattern.compile("oldFullyQualifiedTypeName: (\\S+), newFullyQualifiedTypeName: (\\S+)}");
    private static final String VERSION = "0.1.0-SNAPSHOT";

    private Recipe() {}

    /** Runs the command of the guide in a Maven project. */
    static void run(Path project, Path work) throws IOException, InterruptedException {
        var command = COMMAND.matcher(Files.readString(GUIDE))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        // The project lacks the shop's other dependencies, so Maven must not compile it.
        var arguments = Stream.of((command + " -Dmaven.main.skip=true").split("[\\s\\\\]+"))
                .map(word -> word.replace("/path/to/tidings", Checkout.ROOT.toString()))
                .toArray(String[]::new);
        // OpenRewrite would find the git repository of Tidings, which ignores this directory.
        assertThat(Tools.succeeds(project, work.resolve("git.log"), List.of("git", "init")))
                .isTrue();
        var repository = work.resolve("repository");
        try {
            fill(repository);
            Tools.maven(project, repository, work.resolve("rewrite.log"), arguments);
        } finally {
            FileSystemUtils.deleteRecursively(repository); // does not follow links
        }
    }

    /** Creates a local repository with the first release. Other groups are links to the usual repository. */
    private static void fill(Path repository) throws IOException {
        install(repository, "", "tidings-parent");
        install(repository, "bom", "tidings-bom");
        for (var module : Release.FIRST.modules()) install(repository, module, "tidings-" + module);
        try (var groups = Files.newDirectoryStream(Tools.REPOSITORY, group -> !group.endsWith("tidings"))) {
            for (var group : groups) Files.createSymbolicLink(repository.resolve(group.getFileName()), group);
        }
    }

    private static void install(Path repository, String module, String artifact) throws IOException {
        var from = Release.FIRST.directory().resolve(module);
        var to = Files.createDirectories(repository.resolve(Path.of("tidings", artifact, VERSION)));
        Files.copy(from.resolve("pom.xml"), to.resolve(artifact + "-" + VERSION + ".pom"));
        var jar = from.resolve("target/" + artifact + "-" + VERSION + ".jar");
        if (Files.exists(jar)) Files.copy(jar, to.resolve(jar.getFileName()));
    }

    /** Returns the classes to which the recipe moves types. */
    static List<String> targets() throws IOException {
        return MOVE.matcher(Files.readString(FILE))
                .results()
                .map(move -> move.group(2))
                .toList();
    }

    /** Returns current source with the imports of the first release. */
    static String withOldImports(String source) throws IOException {
        var old = source;
        for (var move : MOVE.matcher(Files.readString(FILE)).results().toList())
            old = old.replace("import " + move.group(2) + ";", "import " + move.group(1) + ";");
        return old;
    }
}
