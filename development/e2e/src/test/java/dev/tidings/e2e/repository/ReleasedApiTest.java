package dev.tidings.e2e.repository;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.fixtures.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the Java API with that of each release in {@code compatibility/}. It does not read {@code api.txt}. */
class ReleasedApiTest {

    /** {@code scripts/freeze-release} copies this directory. */
    private static final Path CURRENT = Path.of("target", "java-api");

    @BeforeAll
    static void describeTheCurrentApi() throws IOException {
        Files.createDirectories(CURRENT);
        for (var module : ApiTypes.modules())
            Files.write(
                    CURRENT.resolve(module + ".txt"),
                    ApiPromises.of(ApiTypes.of(module)).lines());
    }

    static List<Path> releasedModules() throws IOException {
        try (var files = Files.walk(Checkout.file("compatibility"))) {
            return files.filter(file -> file.toString().matches(".*/java-api/[^/]+\\.txt"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("releasedModules")
    void programs_written_against_a_release_still_compile_and_link(Path frozen) throws IOException {
        // The starter brings the module that has its classes.
        var module = frozen.getFileName().toString().replaceFirst("(-starter)?\\.txt", "");
        assertThat(ApiTypes.modules()).as("the modules of the BOM").contains(module);
        var released = ApiPromises.parse(Files.readAllLines(frozen));
        assertThat(released.types()).isNotEmpty();

        var breaks = released.brokenBy(ApiPromises.of(ApiTypes.of(module)));

        assertThat(breaks)
                .withFailMessage(
                        "This change breaks programs written against %s:%n  %s%n"
                                + "Keep the old form and deprecate it. Give a new method a default. Do not edit that file.",
                        frozen, String.join("\n  ", breaks))
                .isEmpty();
    }
}
