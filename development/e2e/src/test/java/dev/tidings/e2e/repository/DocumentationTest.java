package dev.tidings.e2e.repository;

import static dev.tidings.fixtures.Checkout.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.fixtures.Checkout;
import dev.tidings.fixtures.store.StoreContract;
import dev.tidings.testkit.contract.broker.BrokerContract;
import dev.tidings.testkit.contract.broker.KeyedQueueContract;
import dev.tidings.testkit.contract.broker.OrderedQueueContract;
import dev.tidings.testkit.contract.broker.TemporaryQueueContract;
import dev.tidings.testkit.contract.transactions.TransactionsContract;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The documentation matches the code: Java blocks are {@link Snippets}, each contract's page
 * names its cases or parts, each hazard names a test, and log lines are quoted as they are.
 */
class DocumentationTest {

    private static final Path UPDATED = Path.of("target", "documentation").toAbsolutePath();
    private static final Pattern BLOCK = Pattern.compile("(?:<!-- snippet: (\\S+) -->\\n)?```java\\n");
    private static final Pattern CASE = Pattern.compile("\\| `(\\w+)` \\|$", Pattern.MULTILINE);
    private static final Pattern STORE_PART = Pattern.compile("`(?!StoreContract)(\\w+Contract)`");
    private static final Pattern LOG_CALL = Pattern.compile("log\\s*\\.(debug|info|warn|error)\\(\\s*\"([^\"]*)\"");
    private static final Pattern LOG_TABLE_ROW =
            Pattern.compile("^\\|[^|]*\\| (DEBUG|INFO|WARN|ERROR) \\|(.*)\\|$", Pattern.MULTILINE);
    private static final Pattern CODE_WITH_GAP = Pattern.compile("`([^`]*…[^`]*)`");
    private static final Pattern QUOTED_WITH_LEVEL = Pattern.compile("\\b(DEBUG|INFO|WARN|ERROR) `([^`]+)`");
    private static final Pattern QUOTED_LOG = Pattern.compile("\\blog (?:says )?\\*([^*]+)\\*");
    private static final Pattern LEVELED = Pattern.compile("^(DEBUG|INFO|WARN|ERROR) ");
    private static final Pattern HAZARD = Pattern.compile("^\\| (H\\d+) .*\\|([^|\\n]*)\\|$", Pattern.MULTILINE);
    private static final Pattern TEST_METHOD = Pattern.compile("@\\w*Test(?:Factory)?\\b[^;]*?(?:\\bvoid|>) (\\w+)\\(");

    @Test
    void every_java_block_is_code_that_compiles() throws IOException {
        var snippets = snippets();
        var outdated = new TreeSet<String>();
        for (var page : pages()) {
            var text = Files.readString(page);
            for (var block : matches(BLOCK, text))
                assertThat(block.group(1))
                        .as("%s: the name of a block's snippet", page)
                        .isNotNull()
                        .satisfies(name -> assertThat(snippets.contains(name)).isTrue());
            var updated = snippets.update(text);
            if (updated.equals(text)) continue;
            var name = ROOT.relativize(page);
            outdated.add(name.toString());
            var file = UPDATED.resolve(name);
            Files.createDirectories(file.getParent());
            Files.writeString(file, updated);
        }
        assertThat(outdated)
                .as("pages with outdated code; update them: cp -r development/e2e/target/documentation/. .")
                .isEmpty();
    }

    @Test
    void what_the_pages_quote_of_the_log_is_what_the_code_logs() throws IOException {
        var logged = logLines();
        var quoted = new TreeSet<String>();
        for (var page : pages()) {
            var text = Files.readString(page);
            for (var row : matches(LOG_TABLE_ROW, text))
                for (var quote : matches(CODE_WITH_GAP, row.group(2))) quoted.add(row.group(1) + " " + quote.group(1));
            for (var quote : matches(QUOTED_WITH_LEVEL, text)) quoted.add(quote.group(1) + " " + quote.group(2));
            for (var quote : matches(QUOTED_LOG, text)) quoted.add(quote.group(1));
        }

        assertThat(quoted)
                .isNotEmpty()
                .allSatisfy(quote -> assertThat(logged).anyMatch(line -> isQuotedFrom(line, quote)));
    }

    /** As {@code LEVEL text}, with {@code …} for what varies. */
    private static Set<String> logLines() throws IOException {
        var lines = new TreeSet<String>();
        for (var module : List.of("core", "rabbitmq"))
            for (var source : files(Checkout.module(module).resolve("src/main/java"), ".java")) {
                var code = Files.readString(source).replaceAll("\"\\s*\\+\\s*\"", "");
                for (var call : matches(LOG_CALL, code))
                    lines.add(call.group(1).toUpperCase(Locale.ROOT) + " "
                            + call.group(2).replace("{}", "…"));
            }
        return lines;
    }

    private static boolean isQuotedFrom(String line, String quote) {
        return LEVELED.matcher(quote).find() ? line.startsWith(quote) : line.contains(quote);
    }

    @ParameterizedTest
    @MethodSource("contracts")
    void the_table_of_a_contract_names_each_of_its_cases_once(String page, List<Class<?>> contracts)
            throws IOException {
        var table = Files.readString(ROOT.resolve("docs/adapters").resolve(page));
        var named = matches(CASE, table).stream().map(found -> found.group(1)).toList();
        var cases = contracts.stream()
                .flatMap(contract -> Stream.of(contract.getMethods()))
                .filter(method -> method.isDefault() && method.isAnnotationPresent(Test.class))
                .map(Method::getName)
                .toList();
        assertThat(named).isNotEmpty().containsExactlyInAnyOrderElementsOf(cases);
    }

    static Stream<Arguments> contracts() {
        return Stream.of(
                Arguments.of(
                        "broker-contract.md",
                        List.of(
                                BrokerContract.class,
                                OrderedQueueContract.class,
                                KeyedQueueContract.class,
                                TemporaryQueueContract.class)),
                Arguments.of("transactions-contract.md", List.of(TransactionsContract.class)));
    }

    @Test
    void the_page_of_the_store_contract_names_each_of_its_parts_once() throws IOException {
        var page = Files.readString(ROOT.resolve("docs/adapters/store-contract.md"));
        var parts = Stream.of(StoreContract.class.getInterfaces()).map(Class::getSimpleName);

        assertThat(matches(STORE_PART, page))
                .map(found -> found.group(1))
                .containsExactlyInAnyOrderElementsOf(parts.toList());
    }

    @Test
    void every_hazard_names_a_test_that_ci_runs() throws IOException {
        var tests = testNames();
        var hazards = matches(HAZARD, Files.readString(ROOT.resolve("docs/proof/hazards.md")));

        assertThat(hazards)
                .isNotEmpty()
                .filteredOn(row -> !tests.contains(row.group(2).replace("`", "").strip()))
                .extracting(row -> row.group(1) + row.group(2))
                .as("hazards whose last column names no test of the first two tiers")
                .isEmpty();
    }

    /** As {@code Class.method}. Reads the sources, because the tests of other modules are not on the class path. */
    private static Set<String> testNames() throws IOException {
        var names = new HashSet<String>();
        for (var module : Checkout.modules()) {
            if (!Files.isDirectory(module.resolve("src"))) continue;
            for (var source : files(module.resolve("src"), ".java")) {
                var type = source.getFileName().toString().replace(".java", "");
                var code = Files.readString(source);
                for (var method : matches(TEST_METHOD, code))
                    if (runsInCi(code, method)) names.add(type + "." + method.group(1));
            }
        }
        return names;
    }

    private static boolean runsInCi(String code, MatchResult method) {
        var own = code.substring(code.lastIndexOf("\n\n", method.start()), method.end());
        Predicate<String> hasTag = tag -> own.contains("@Tag(\"" + tag) || code.contains("\n@Tag(\"" + tag);
        return !code.contains("@EnabledIf") && (hasTag.test("sample") || !hasTag.test("release-"));
    }

    private static Snippets snippets() throws IOException {
        var snippets = new Snippets();
        for (var place : List.of(
                "development/e2e/src/test",
                "library/testkit/src/test",
                "spring/spring-boot/src/test",
                "spring/spring-boot-test/src/test",
                "development/e2e/src/test/resources/modulith/new/src/main",
                "development/e2e/src/test/resources/testcontainers",
                "examples/codecs/src/main",
                "examples/kafka-outside/src/main",
                "examples/sqs/src/main",
                "examples/webhooks/src/main",
                "shop/src/test",
                "shop/src/main"))
            for (var source : files(ROOT.resolve(place).resolve("java"), ".java"))
                snippets.addFrom(Files.readString(source));
        return snippets;
    }

    private static List<Path> pages() throws IOException {
        var pages = new HashSet<>(files(ROOT.resolve("docs"), ".md"));
        pages.add(ROOT.resolve("site/index.md"));
        pages.addAll(files(ROOT.resolve("examples"), "README.md"));
        try (var top = Files.list(ROOT)) {
            top.filter(path -> path.toString().endsWith(".md")).forEach(pages::add);
        }
        return List.copyOf(pages);
    }

    private static List<Path> files(Path directory, String suffix) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(path -> path.toString().endsWith(suffix)).collect(Collectors.toList());
        }
    }

    private static List<MatchResult> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().toList();
    }
}
