package dev.tidings.e2e.release;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.e2e.examples.BuiltArtifacts;
import dev.tidings.e2e.upgrade.Tools;
import dev.tidings.fixtures.Checkout;
import dev.tidings.testkit.rabbit.FreePort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import javax.xml.xpath.XPathNodes;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xml.sax.InputSource;

/**
 * A dry run of the release of the last commit, compared with
 * <a href="https://central.sonatype.org/publish/requirements/">the requirements of Maven Central</a> and of
 * <a href="https://central.sonatype.org/publish/publish-portal-upload/">a bundle</a>.
 */
@Tag("release-tools")
class ReleaseBundleTest {

    private static final String VERSION = "0.0.0-dry.run";
    private static final long LARGEST_BUNDLE = 1_000_000_000;

    @TempDir
    private static Path directory;

    private static Owner owner;
    private static Path bundle;
    private static Path unpacked;

    @BeforeAll
    static void release() throws Exception {
        owner = new Owner(directory);
        owner.release(0, VERSION, directory.resolve("first"));
        bundle = directory.resolve("first/bundle.zip");
        unpacked = unpack(bundle);
    }

    @AfterAll
    static void close() throws IOException {
        if (owner != null) owner.close();
    }

    @Test
    void the_bundle_has_the_layout_of_a_repository_and_is_small_enough() throws IOException {
        assertThat(Files.size(bundle)).isLessThan(LARGEST_BUNDLE);
        assertThat(filesIn(unpacked))
                .map(file -> unpacked.relativize(file).toString())
                .isNotEmpty()
                .allMatch(name -> name.matches("dev/tidings/([a-z0-9-]+)/(\\Q" + VERSION + "\\E)/\\1-\\2[-.][^/]+"));
    }

    @Test
    void each_module_of_the_bom_has_a_jar_with_sources_and_javadoc() throws Exception {
        assertThat(unpacked.resolve("dev/tidings").toFile().list())
                .hasSize(modules().size() + 1);
        for (var module : modules())
            for (var ending : List.of(".jar", "-sources.jar", "-javadoc.jar"))
                assertThat(entriesOf(fileOf(module, ending))).isNotEmpty();
        assertThat(entriesOf(fileOf("tidings-core", "-javadoc.jar"))).anyMatch(name -> name.endsWith("/Tidings.html"));
    }

    @Test
    void each_file_has_its_checksums_and_a_signature_that_verifies() throws Exception {
        for (var file : artifacts()) {
            assertThat(Path.of(file + ".md5")).hasContent(checksum("MD5", file));
            assertThat(Path.of(file + ".sha1")).hasContent(checksum("SHA-1", file));
            assertThat(Path.of(file + ".asc")).content().startsWith("-----BEGIN PGP SIGNATURE-----");
            assertThat(owner.gpg("--status-fd=1", "--verify", file + ".asc", file.toString()))
                    .contains("GOODSIG");
        }
    }

    @Test
    void each_pom_names_the_project_its_licence_its_developer_and_its_repository() throws Exception {
        for (var pom : poms()) {
            assertThat(values(pom, "groupId")).containsExactly("dev.tidings");
            assertThat(values(pom, "version")).containsExactly(VERSION);
            for (var field :
                    List.of("artifactId", "name", "description", "licenses/license/name", "licenses/license/url"))
                assertThat(values(pom, field))
                        .as("%s of %s", field, pom)
                        .singleElement()
                        .asString()
                        .isNotBlank();
            assertThat(values(pom, "developers/developer/name")).containsExactly(Owner.NAME);
            assertThat(values(pom, "developers/developer/email")).containsExactly(Owner.EMAIL);
            for (var field : List.of("url", "scm/url"))
                assertThat(values(pom, field)).containsExactly(Owner.URL);
            for (var field : List.of("scm/connection", "scm/developerConnection"))
                assertThat(values(pom, field)).containsExactly("scm:git:" + Owner.URL + ".git");
        }
    }

    @Test
    void no_pom_needs_a_snapshot_a_parent_or_a_module_outside_the_bundle() throws Exception {
        var modules = modules();
        for (var pom : poms()) {
            assertThat(pom).content().doesNotContain("SNAPSHOT", "<parent>", "<repositories>");
            assertThat(values(pom, "dependencies/dependency/artifactId"))
                    .filteredOn(artifact -> artifact.startsWith("tidings-"))
                    .isSubsetOf(modules);
        }
    }

    @Test
    void a_second_build_in_another_time_zone_gives_equal_files() throws Exception {
        owner.environment.put("TZ", "Pacific/Auckland");
        owner.release(0, VERSION, directory.resolve("second"));
        var second = unpack(directory.resolve("second/bundle.zip"));

        var different = new ArrayList<Path>();
        for (var file : artifacts())
            if (Files.mismatch(file, second.resolve(unpacked.relativize(file))) >= 0) different.add(file.getFileName());
        assertThat(different).isEmpty();
    }

    @Test
    void the_tutorial_and_the_tool_run_from_the_bundle_with_an_empty_local_repository() throws Exception {
        int port = FreePort.take();
        var classPath = buildTutorial(port);
        owner.run(0, "tar", "-xzf", fileOf("tidings-cli", "-bin.tar.gz").toString());
        var tool = directory.resolve("tidings-" + VERSION + "/bin/tidings").toString();
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        owner.environment.put("TIDINGS_DATABASE_URL", "jdbc:postgresql://127.0.0.1:" + port + "/tidings");
        owner.environment.put("TIDINGS_DATABASE_USER", "tidings");
        owner.environment.put("TIDINGS_DATABASE_PASSWORD", "tidings");
        var log = directory.resolve("tutorial.log");

        var tutorial = owner.start(log, java, "-cp", classPath, "Welcome");
        try {
            awaitOutput(log, "Mail to ada@example.org", "after 3 attempts");
            var body = owner.run(0, tool, "dlq", "show", "1", "--schema", "email_service", "--body");
            Files.writeString(directory.resolve("body.json"), body.replace("no address", "bob@example.org"));
            owner.run(0, tool, "dlq", "replay", "1", "--schema", "email_service", "--body", "body.json");
            awaitOutput(log, "Mail to bob@example.org");
        } finally {
            tutorial.getOutputStream().close(); // like Enter
            tutorial.waitFor();
        }

        assertThat(owner.run(0, tool, "--version")).contains(VERSION);
        var jar = bundle.resolveSibling("tidings-cli-" + VERSION + "-all.jar").toString();
        assertThat(owner.run(0, java, "-jar", jar, "--version")).contains(VERSION);
        assertThat(owner.gpg("--status-fd=1", "--verify", jar + ".asc", jar)).contains("GOODSIG");
        assertThat(fileOf("tidings-cli", "-all.jar")).doesNotExist();
    }

    /** Pastes the project from its page, with free ports. Returns its class path. */
    private static String buildTutorial(int databasePort) throws Exception {
        var project = directory.resolve("welcome");
        var sources = Files.createDirectories(project.resolve("src/main/java"));
        var repository = "<repositories><repository><id>bundle</id><url>%s</url></repository></repositories>"
                .formatted(unpacked.toUri());
        Files.writeString(
                project.resolve("pom.xml"),
                block("xml")
                        .replace(BuiltArtifacts.version(), VERSION)
                        .replace("</project>", repository + "</project>"));
        Files.writeString(
                sources.resolve("Welcome.java"),
                block("java")
                        .replace("\"broker\"))", "\"broker\")).port(0)")
                        .replace("\"database\"))", "\"database\")).port(" + databasePort + ")"));
        Tools.maven(
                project,
                directory.resolve("local-repository"),
                project.resolve("maven.log"),
                "compile",
                "dependency:build-classpath",
                "-Dmdep.outputFile=class-path");
        return project.resolve("target/classes") + ":" + Files.readString(project.resolve("class-path"));
    }

    private static String block(String language) throws IOException {
        return Pattern.compile("(?s)```" + language + "\n(.*?)```")
                .matcher(Files.readString(Checkout.file("docs/guide/getting-started.md")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private static void awaitOutput(Path log, String... texts) {
        await().untilAsserted(() -> assertThat(log).content(ISO_8859_1).contains(texts));
    }

    private static Path unpack(Path archive) throws IOException {
        var target = archive.resolveSibling("unpacked");
        try (var zip = new ZipFile(archive.toFile())) {
            for (var entry : zip.stream().filter(each -> !each.isDirectory()).toList()) {
                var file = target.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(zip.getInputStream(entry), file);
            }
        }
        return target;
    }

    private static List<String> entriesOf(Path jar) throws IOException {
        try (var zip = new ZipFile(jar.toFile())) {
            return zip.stream().map(ZipEntry::getName).toList();
        }
    }

    private static List<Path> filesIn(Path folder) throws IOException {
        try (var all = Files.walk(folder)) {
            return all.filter(Files::isRegularFile).toList();
        }
    }

    /** Returns all files but signatures and checksums. */
    private static List<Path> artifacts() throws IOException {
        return filesIn(unpacked).stream()
                .filter(file -> !file.toString().matches(".*\\.(asc|md5|sha\\d+)"))
                .toList();
    }

    private static List<Path> poms() throws IOException {
        return artifacts().stream()
                .filter(file -> file.toString().endsWith(".pom"))
                .toList();
    }

    private static List<String> modules() throws XPathExpressionException {
        return values(fileOf("tidings-bom", ".pom"), "dependencyManagement/dependencies/dependency/artifactId");
    }

    private static Path fileOf(String artifact, String ending) {
        return unpacked.resolve(Path.of("dev/tidings", artifact, VERSION, artifact + "-" + VERSION + ending));
    }

    /** @param path below {@code project}, in any namespace */
    private static List<String> values(Path pom, String path) throws XPathExpressionException {
        var expression = "/*/" + path.replaceAll("\\w+", "*[local-name() = '$0']");
        var values = new ArrayList<String>();
        XPathFactory.newInstance()
                .newXPath()
                .evaluateExpression(expression, new InputSource(pom.toUri().toString()), XPathNodes.class)
                .forEach(node -> values.add(node.getTextContent()));
        return values;
    }

    private static String checksum(String algorithm, Path file) throws Exception {
        return HexFormat.of().formatHex(MessageDigest.getInstance(algorithm).digest(Files.readAllBytes(file)));
    }
}
