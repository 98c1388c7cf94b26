package dev.tidings.e2e.upgrade;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.e2e.examples.BuiltArtifacts;
import dev.tidings.fixtures.Checkout;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.springframework.util.FileSystemUtils;

/**
 * A checkout of a release that has only its tests of the public API. Each module gets the library from the current
 * jars, as a user's project does. All paths below the checkout are those of the release.
 */
final class ReleasedTests {

    static final Path WORK = Checkout.ROOT.resolve("target/released-tests");

    private static final Path CHECKOUT = WORK.resolve("checkout");
    private static final Path REPOSITORY = WORK.resolve("repository");
    private static final Path EXCLUDES = WORK.resolve("excludes.txt");
    private static final Path EXCEPTIONS = Checkout.ROOT.resolve("compatibility/corrected-tests.txt");

    /** By module, the packages that only serve tests. They count as sources of the tests. */
    private static final Map<String, String> FIXTURES = Map.of(
            "library/testkit", "dev/tidings/testkit/internal/process",
            "development/fixtures", "dev/tidings/fixtures");

    /** Modules without a Java API whose tests act as a user does. */
    private static final List<String> PROGRAMS = List.of("cli", "e2e", "spring-boot-dev");

    private ReleasedTests() {}

    static void prepare(Release release) throws IOException, InterruptedException {
        var log = Tools.emptied(WORK).resolve("prepare.log");
        release.unpack(CHECKOUT, log);
        Tools.maven(
                CHECKOUT,
                Tools.REPOSITORY,
                log,
                "--projects=!development/benchmarks",
                "-Dmdep.outputFile=target/class-path",
                "compile",
                "dependency:build-classpath");
        var api = new HashSet<String>();
        for (var file : Tools.files(CHECKOUT, "/api.txt")) api.addAll(all("(?m)^public [^.]* (dev[\\w.]+)", file));
        var modules = all("(?m)^    <module>(?!library/bom|\\w+/kafka-server)(.+)<", CHECKOUT.resolve("pom.xml"));
        for (var module : modules) selectTests(CHECKOUT.resolve(module), api);
        for (var module : modules) useCurrentJar(module);
        for (var pom : Tools.files(CHECKOUT, "/pom.xml"))
            replace(pom, "(tidings-parent</artifactId>\\s*<version>)[^<]+", "$1" + BuiltArtifacts.version());
        leaveOut("library/bom");
        applyExceptions();
        BuiltArtifacts.installWithToolIn(REPOSITORY);
    }

    /** Compiles and runs the tests. Fails with Maven's errors. */
    static void run(String name, String... options) throws IOException, InterruptedException {
        var log = WORK.resolve(name + ".log");
        var command = new ArrayList<>(List.of(
                "mvn",
                "-B",
                "-T3",
                "--fail-at-end",
                "test",
                "-Denforcer.skip",
                "-Dmaven.test.redirectTestOutputToFile",
                "-Dmaven.repo.local=" + REPOSITORY,
                "-Dsurefire.excludesFile=" + EXCLUDES));
        command.addAll(List.of(options));
        var only = System.getProperty("tidings.previous.test");
        if (only != null) command.add("-Dsurefire.includes=" + only);

        boolean passed = Tools.succeeds(CHECKOUT, log, command);

        assertThat(passed)
                .withFailMessage(
                        "This change breaks tests of the last release. Restore the behaviour. If it was wrong, add the test to %s.%nFull log: %s%n%s",
                        EXCEPTIONS, log, String.join("\n", all("(?m)^\\[ERROR] (.+)", log)))
                .isTrue();
        var counts = all("(?m)Tests run: (\\d+),.* Skipped: \\d+$", log);
        int tests = counts.stream().mapToInt(Integer::parseInt).sum();
        System.out.println(tests + " tests of the release ran: " + log);
        if (only == null) assertThat(tests).as("tests in %s", log).isPositive();
    }

    private static void selectTests(Path module, Set<String> api) throws IOException {
        if (!Files.exists(module.resolve("api.txt")) && PROGRAMS.stream().noneMatch(module::endsWith)) {
            FileSystemUtils.deleteRecursively(module.resolve("src/test"));
            return;
        }
        var tests = module.resolve("src/test/java");
        var classPath = module.resolve("target/classes")
                + File.pathSeparator
                + Files.readString(module.resolve("target/class-path"));
        for (var fixtures : FIXTURES.entrySet()) {
            var owner = CHECKOUT.resolve(fixtures.getKey());
            if (classPath.contains(owner.toString()))
                FileSystemUtils.copyRecursively(
                        owner.resolve("src/main/java").resolve(fixtures.getValue()),
                        tests.resolve(fixtures.getValue()));
        }
        for (var use :
                InternalUses.in(Tools.files(tests, ".java"), classPath, api).entrySet()) {
            Files.delete(use.getKey());
            var line = CHECKOUT.relativize(use.getKey()) + " uses " + use.getValue();
            Files.write(WORK.resolve("left-out.txt"), List.of(line), CREATE, APPEND);
        }
    }

    /** Deletes the module's code. A released module gets another name, and depends on the jar of its former name. */
    private static void useCurrentJar(String module) throws IOException {
        var directory = CHECKOUT.resolve(module);
        FileSystemUtils.deleteRecursively(directory.resolve("src/main"));
        FileSystemUtils.deleteRecursively(directory.resolve("target"));
        var name = directory.getFileName();
        var artifact = "<artifactId>tidings-" + name + "</artifactId>";
        if (!Files.readString(CHECKOUT.resolve("library/bom/pom.xml")).contains(artifact)) return;
        if (!Files.exists(directory.resolve("src/test"))) leaveOut(module);
        var pom = directory.resolve("pom.xml");
        replace(pom, artifact, "<artifactId>tests-of-" + name + "</artifactId>");
        replace(
                pom,
                "(?m)^  <dependencies>",
                "$0<dependency><groupId>dev.tidings</groupId>" + artifact + "</dependency>");
    }

    private static void leaveOut(String module) throws IOException {
        replace(CHECKOUT.resolve("pom.xml"), "<module>" + module + "</module>", "");
    }

    private static void applyExceptions() throws IOException {
        var excludes = new ArrayList<>(List.of("**/*$*")); // Surefire's default
        for (var line : all("(?m)^([^#\\n].*)", EXCEPTIONS)) {
            assertThat(line).as("a line of %s", EXCEPTIONS).matches("\\w+(#\\w+)?: \\S.*");
            excludes.add(line.substring(0, line.indexOf(':')));
        }
        Files.write(EXCLUDES, excludes);
    }

    private static void replace(Path file, String regex, String replacement) throws IOException {
        Files.writeString(file, Files.readString(file).replaceFirst(regex, replacement));
    }

    /** Returns the first group of each match. */
    private static List<String> all(String regex, Path file) throws IOException {
        return Pattern.compile(regex)
                .matcher(Files.readString(file))
                .results()
                .map(found -> found.group(1))
                .toList();
    }
}
