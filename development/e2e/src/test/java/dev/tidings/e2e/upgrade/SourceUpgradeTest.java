package dev.tidings.e2e.upgrade;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.tidings.fixtures.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the recipe once, as the guide says, on a project with source of the first release. */
@Tag("release-versions")
class SourceUpgradeTest {

    private static final Path OLD = Release.FIRST.directory();
    private static final Path SAMPLES = Checkout.ROOT.resolve("compatibility/5072611/source");
    private static final Path WORK = Path.of("target/source-upgrade").toAbsolutePath();
    private static final Path PROJECT = WORK.resolve("project");
    private static final Path JAVA = PROJECT.resolve("src/main/java");
    private static final Path RESOURCES = PROJECT.resolve("src/main/resources");

    /** In a sample, «a|b» is a before the upgrade, and b after it. */
    private static final Pattern CHANGE = Pattern.compile("«(.*?)\\|(.*?)»");

    private static final String WINDOWS_JAVA =
            "package sample;\r\n\r\nimport «|dev.»tidings.Tidings;\r\n\r\n// Grüße\r\nrecord Windows(Tidings tidings) {}\r\n";
    private static final String WITH_BOM = "\uFEFF# Grüße\r\nlogging:\r\n  level:\r\n    «|dev.»tidings: debug\r\n";
    private static final String LATIN_1 = "# Grüße\nlogging.level.«|dev.»tidings=debug\n";

    private static final Set<String> NOW_INTERNAL = Set.of(
            "Consumers",
            "Departure",
            "InboxKeeper",
            "LogText",
            "Messaging",
            "NothingToUndo",
            "Relay",
            "ReturnAddress",
            "SagaEngine",
            "Simulate",
            "TimeOrderedIds",
            "UnitOfWork");

    private static final List<Path> withSnippets = new ArrayList<>();

    @BeforeAll
    static void upgrade() throws Exception {
        Release.FIRST.build();
        Tools.emptied(WORK);
        copyGuide();
        useEveryPublicType();
        for (var sample : Tools.files(SAMPLES, "")) {
            var text = Files.readString(sample);
            write(PROJECT.resolve(SAMPLES.relativize(sample)), before(text));
            write(RESOURCES.resolve("upgraded").resolve(sample.getFileName()), after(text));
        }
        write(JAVA.resolve("sample/Windows.java"), before(WINDOWS_JAVA));
        write(RESOURCES.resolve("bom.yaml"), before(WITH_BOM));
        Files.writeString(RESOURCES.resolve("latin.properties"), before(LATIN_1), ISO_8859_1);
        Recipe.run(PROJECT, WORK);
    }

    @Test
    void every_snippet_of_the_old_guide_compiles(@TempDir Path classes) throws IOException {
        var inPages = snippets(Tools.files(OLD, ".md"), "<!-- snippet: ([\\w-]+) -->\n```java");
        assertThat(inPages).isNotEmpty().isSubsetOf(snippets(withSnippets, "// snippet: ([\\w-]+)"));

        // Outside its snippet, this test of the testkit uses package-private parts of it.
        var insider = JAVA.resolve("tidings/testkit/simulation/CrashMatrixTest.java");
        write(insider, Files.readString(insider).replaceFirst("package .*;", "package dev.tidings.testkit.crash;"));

        Tools.compile(withSnippets, Tools.CLASS_PATH, classes, "-sourcepath", JAVA.toString());
    }

    @Test
    void every_public_type_and_renamed_method_is_found(@TempDir Path classes) throws IOException {
        Tools.compile(Tools.files(JAVA.resolve("sample"), ".java"), Tools.CLASS_PATH, classes);
    }

    @Test
    void other_things_that_are_named_tidings_stay() {
        assertThat(JAVA.resolve("sample/Calls.java"))
                .content(UTF_8)
                .contains(
                        "tidings.inTransaction(",
                        "from tidings.outbox",
                        "\"tidings.store.schema\"",
                        "counts.compute(",
                        "\"classpath:dev/tidings/postgres/migrations\"");
    }

    @Test
    void settings_and_build_files_change_only_where_they_must_and_only_once() throws IOException {
        for (var sample : Tools.files(SAMPLES, "")) {
            if (sample.toString().endsWith(".java")) continue;
            var expected = after(Files.readString(sample));
            assertThat(PROJECT.resolve(SAMPLES.relativize(sample))).hasContent(expected);
            assertThat(RESOURCES.resolve("upgraded").resolve(sample.getFileName()))
                    .hasContent(expected);
        }
    }

    @Test
    void line_ends_byte_order_marks_and_encodings_stay() {
        assertThat(JAVA.resolve("sample/Windows.java"))
                .hasBinaryContent(after(WINDOWS_JAVA).getBytes(UTF_8));
        assertThat(RESOURCES.resolve("bom.yaml"))
                .hasBinaryContent(after(WITH_BOM).getBytes(UTF_8));
        assertThat(RESOURCES.resolve("latin.properties"))
                .hasBinaryContent(after(LATIN_1).getBytes(ISO_8859_1));
    }

    /** Copies the files that hold snippets, and the shop, which some of them use. */
    private static void copyGuide() throws IOException {
        for (var place : List.of("shop/src/main", "shop/src/test", "e2e/src/test", "testkit/src/test")) {
            var root = OLD.resolve(place).resolve("java");
            for (var source : Tools.files(root, ".java")) {
                var copy = JAVA.resolve(root.relativize(source));
                boolean hasSnippet = !snippets(List.of(source), "(?m)^ *// snippet: ([\\w-]+)")
                        .isEmpty();
                if (hasSnippet) withSnippets.add(copy);
                if (hasSnippet
                        || place.equals("shop/src/main")
                        || source.endsWith("demo/World.java")
                        || source.endsWith("email/Mailbox.java")) write(copy, Files.readString(source));
            }
        }
    }

    /** Writes a class for each public type that imports only this type, and one class with all qualified names. */
    private static void useEveryPublicType() throws IOException {
        var classes = Release.FIRST.modules().stream()
                .map(module -> OLD.resolve(module).resolve("target/classes"))
                .toList();
        var qualified = new ArrayList<String>();
        for (var type : new ClassFileImporter().importPaths(classes)) {
            if (!isPublic(type)) continue;
            var name = type.getName().replace('$', '.');
            qualified.add(name + ".class");
            var user = name.replace('.', '_');
            write(
                    JAVA.resolve("sample/" + user + ".java"),
                    "package sample;\n\nimport %s;\n\nclass %s { %s used; }\n"
                            .formatted(name, user, type.getSimpleName()));
        }
        assertThat(qualified).isNotEmpty();
        write(
                JAVA.resolve("sample/All.java"),
                "package sample;\n\nclass All { Object[] used = {%s}; }\n".formatted(String.join(",\n", qualified)));
    }

    private static boolean isPublic(JavaClass type) {
        return type.getModifiers().contains(JavaModifier.PUBLIC)
                && !NOW_INTERNAL.contains(type.getSimpleName())
                && type.getEnclosingClass().map(SourceUpgradeTest::isPublic).orElse(true);
    }

    private static Set<String> snippets(List<Path> files, String marker) throws IOException {
        var names = new TreeSet<String>();
        for (var file : files)
            Pattern.compile(marker)
                    .matcher(Files.readString(file))
                    .results()
                    .forEach(found -> names.add(found.group(1)));
        return names;
    }

    private static String before(String sample) {
        return CHANGE.matcher(sample).replaceAll("$1");
    }

    private static String after(String sample) {
        return CHANGE.matcher(sample).replaceAll("$2");
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
