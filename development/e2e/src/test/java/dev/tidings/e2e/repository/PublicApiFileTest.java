package dev.tidings.e2e.repository;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.fixtures.Checkout;
import java.io.IOException;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the public API of each module with its {@code api.txt}, so that every change is visible in a diff. */
class PublicApiFileTest {

    private static final String INTERNAL = ".internal.";

    /** The types that {@code Store.parts()} and {@code BrokerAdmin} hand to the engines (ADR 55). */
    private static final Pattern ADAPTERS_PARTS = Pattern.compile("\\.internal\\.(store\\.StoreParts|broker\\.)");

    /** Methods that every record has. */
    private static final Pattern INHERITED = Pattern.compile("\\b(equals\\(Object|hashCode\\(|toString\\()\\)");

    /** Keeps the names of internal packages, so that the test finds them. */
    private static final Pattern PACKAGE =
            Pattern.compile("(?<![\\w.])(?!dev\\.tidings\\.internal)([a-z][a-z0-9]*\\.)+(?=[A-Z])");

    @ParameterizedTest
    @MethodSource("dev.tidings.e2e.repository.ApiTypes#modules")
    void the_public_api_is_the_one_on_file(String module) throws IOException {
        var api = api(module);

        assertThat(api)
                .as("no signature mentions an internal type")
                .noneMatch(line -> ADAPTERS_PARTS.matcher(line).replaceAll("").contains(INTERNAL));
        var file = Checkout.module(module).resolve("api.txt");
        var now = Path.of("target", "api", module + ".txt");
        Files.createDirectories(now.getParent());
        Files.write(now, api);
        assertThat(Files.exists(file) ? Files.readAllLines(file) : List.of())
                .as("The public API of %s has changed. If you want that: cp %s %s", module, now.toAbsolutePath(), file)
                .containsExactlyElementsOf(api);
    }

    /** Returns a line for each type, with its members below it. */
    private static List<String> api(String module) throws IOException {
        return ApiTypes.of(module).stream()
                .flatMap(type -> Stream.concat(Stream.of(header(type)), members(type)))
                .toList();
    }

    private static String header(Class<?> type) {
        var parents = Stream.concat(
                        Stream.ofNullable(type.getGenericSuperclass()), Arrays.stream(type.getGenericInterfaces()))
                .map(Type::getTypeName)
                .filter(parent -> !parent.startsWith("java.lang."))
                .toList();
        // The files name only "sealed", and name it last.
        var declared = type.toGenericString().replaceFirst("(non-)?sealed ", "");
        if (type.isSealed()) declared = declared.replaceFirst("(class|interface|enum) ", "sealed $0");
        return declared + (parents.isEmpty() ? "" : " : " + String.join(", ", parents));
    }

    private static Stream<String> members(Class<?> type) {
        var members = Stream.of(
                Arrays.stream(type.getDeclaredConstructors()).map(each -> member(each, each.toGenericString())),
                Arrays.stream(type.getDeclaredMethods()).map(each -> member(each, each.toGenericString())),
                Arrays.stream(type.getDeclaredFields()).map(each -> member(each, each.toGenericString())));
        return members.flatMap(each -> each)
                .flatMap(Optional::stream)
                .filter(line -> !INHERITED.matcher(line).find())
                .sorted();
    }

    /** Removes the package names of types, except for internal ones. */
    private static Optional<String> member(Member member, String signature) {
        if (!isPublic(member)) return Optional.empty();
        var declared = signature.replace(member.getDeclaringClass().getName() + ".", "");
        return Optional.of("    " + PACKAGE.matcher(declared).replaceAll("").replace('$', '.'));
    }

    private static boolean isPublic(Member member) {
        return !member.isSynthetic()
                && (Modifier.isPublic(member.getModifiers()) || Modifier.isProtected(member.getModifiers()));
    }
}
