package dev.tidings.e2e.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("release-previous")
@Tag("sample")
class InternalUsesTest {

    @Test
    void a_test_is_left_out_if_it_or_its_fixture_uses_more_than_the_public_api(
            @TempDir Path library, @TempDir Path tests) throws IOException {
        var classes = write(library, Map.of("Api", "public static int open; static int hidden;", "Engine", ""));
        Tools.compile(classes, List.of(), library);
        var sources = write(
                tests,
                Map.of(
                        "OfApi", "int i = Api.open;",
                        "OfMember", "int i = Api.hidden;",
                        "OfEngine", "Engine engine;",
                        "OfFixture", "OfEngine fixture;",
                        "OfRepository", "String path = \"src/main\";"));

        var uses = InternalUses.in(sources, library.toString(), Set.of("dev.tidings.Api"));

        assertThat(sources)
                .filteredOn(source -> !uses.containsKey(source))
                .containsExactly(tests.resolve("OfApi.java"));
    }

    private static List<Path> write(Path directory, Map<String, String> bodies) throws IOException {
        for (var each : bodies.entrySet())
            Files.writeString(
                    directory.resolve(each.getKey() + ".java"),
                    "package dev.tidings; public class %s { %s }".formatted(each.getKey(), each.getValue()));
        return Tools.files(directory, ".java");
    }
}
